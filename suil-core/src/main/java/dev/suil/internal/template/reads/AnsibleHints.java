package dev.suil.internal.template.reads;

import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Says what to write in place of a variable of Ansible that suil does not have. */
public final class AnsibleHints {
    private AnsibleHints() {}
    /** @param part the name after the dot */
    public static Optional<String> variable(String name, @Nullable String part) {
        return Optional.ofNullable(
                switch (name.equals("ansible_facts") ? "ansible_" + part : name) {
                    case "hostvars", "groups", "play_hosts", "ansible_play_hosts", "ansible_play_batch" ->
                        Messages.text("Jinja.otherNodes");
                    case "item" -> Messages.text("Jinja.itemNeedsEach");

                    case "ansible_virtualization_type" -> write("host.virtualisation");
                    case "ansible_host" -> Messages.text("Jinja.connection");

                    case "ansible_date_time", "template_run_date" -> Messages.text("Jinja.sameEachTime");
                    case "omit" -> Messages.text("Jinja.omit");
                    default -> name.startsWith("ansible_") ? otherFact(name) : null;
                });
    }

    private static String otherFact(String name) {
        // Without the prefix, which would make all names look alike.
        List<String> known = AnsibleVariables.names().stream()
                .map(one -> one.replace("ansible_", ""))
                .toList();
        return Suggest.nearest(name.replace("ansible_", ""), known)
                .map(near -> "ansible_" + near)
                .filter(AnsibleVariables::has)
                .map(near -> Messages.text("Suggest.didYouMean", near))
                .orElseGet(() -> Messages.text("Jinja.otherFact"));
    }

    private static String write(String replacement) {
        return Messages.text("Jinja.write", replacement);
    }
}
