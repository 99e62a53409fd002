package dev.suil.internal.template;

import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Suggests suil equivalents for the parts of Jinja and Ansible that it does not have. */
final class Jinja {

    private Jinja() {}

    static Optional<String> filter(String name) {
        return Optional.ofNullable(
                switch (name) {
                    case "ipaddr", "ansible.utils.ipaddr", "ansible.netcommon.ipaddr" -> Messages.text("Jinja.ipaddr");
                    case "version" -> Messages.text("Jinja.versionCompare");
                    case "random", "shuffle", "strftime" -> Messages.text("Jinja.sameEachTime");
                    default -> name.contains(".") ? Messages.text("Jinja.collection") : null;
                });
    }

    static String function(String name) {
        return switch (name) {
            case "lookup", "query", "q" -> Messages.text("Jinja.lookup");
            case "now" -> Messages.text("Jinja.sameEachTime");
            default -> Suggest.hint(name, new TreeSet<>(Calls.FUNCTIONS));
        };
    }

    /** The suil equivalent of an Ansible variable. {@code part} is the name after the dot. */
    static Optional<String> variable(String name, @Nullable String part) {
        return Optional.ofNullable(
                switch (name.equals("ansible_facts") ? "ansible_" + part : name) {
                    case "inventory_hostname" -> write("node.name");
                    case "ansible_hostname" -> write("host.hostname");
                    case "ansible_os_family" -> Messages.text("Jinja.lowerCase", "os.family");
                    case "ansible_distribution" -> Messages.text("Jinja.lowerCase", "os.distribution");
                    case "ansible_distribution_version", "ansible_distribution_major_version" -> write("os.release");
                    case "ansible_distribution_release" -> write("os.codename");
                    case "ansible_architecture" -> write("os.arch");
                    case "ansible_kernel" -> write("host.kernel");
                    case "ansible_processor_vcpus" -> write("host.cpus");
                    case "ansible_memtotal_mb" -> write("host.memory");
                    case "hostvars", "groups", "play_hosts", "ansible_play_hosts", "ansible_play_batch" ->
                        Messages.text("Jinja.otherNodes");
                    case "item" -> Messages.text("Jinja.itemNeedsEach");
                    case "ansible_fqdn" -> write("host.fqdn");
                    case "ansible_default_ipv4" -> write("host.ipv4.address");
                    case "ansible_virtualization_type" -> write("host.virtualisation");
                    case "ansible_host" -> Messages.text("Jinja.connection");
                    case "ansible_default_ipv6" -> write("host.ipv6.address");
                    case "ansible_date_time", "template_run_date" -> Messages.text("Jinja.sameEachTime");
                    case "omit" -> Messages.text("Jinja.omit");
                    default ->
                        AnsibleVariables.has(name)
                                ? Messages.text("Jinja.setKey")
                                : name.startsWith("ansible_") ? otherFact(name) : null;
                });
    }

    /** A hint, if Pebble's {@code message} is about something that only Jinja has; otherwise null. */
    static @Nullable String hint(String message) {
        Map<String, String> forms = new LinkedHashMap<>();
        forms.put("value \"=\"", write("=="));
        forms.put("character [=]", write("=="));
        forms.put("character [&]", write("and"));
        forms.put("unclosed comment", Messages.text("Jinja.unclosedComment"));
        return forms.entrySet().stream()
                .filter(form -> message.contains(form.getKey()))
                .findFirst()
                .map(Map.Entry::getValue)
                .orElse(null);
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
