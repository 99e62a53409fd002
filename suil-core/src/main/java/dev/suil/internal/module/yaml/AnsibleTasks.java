package dev.suil.internal.module.yaml;

import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import java.util.List;
import java.util.Optional;

/** Suggests suil equivalents to users who write an item like an Ansible task. */
public final class AnsibleTasks {
    private AnsibleTasks() {}

    /** The name of a module without its collection, such as {@code ansible.builtin}. */
    static String shortName(String module) {
        return module.substring(module.lastIndexOf('.') + 1);
    }

    /** The suil equivalent of an Ansible module. */
    public static Optional<String> type(String module) {
        return AnsibleRule.of(shortName(module)).flatMap(AnsibleRule::hint);
    }

    /** A hint for an unknown field in an item whose valid fields are {@code known}. */
    static String field(String name, String value, List<String> known) {
        return sameField(name, value, known).orElseGet(() -> Suggest.hint(name, known));
    }

    /** The suil equivalent of a key of an Ansible task. */
    public static Optional<String> sameField(String name, String value, List<String> known) {
        List<String> same = switch (name) {
            case "loop", "with_items", "with_dict", "with_list" -> List.of("each");
            case "name" -> List.of("title");
            case "ignore_errors" -> List.of("optional");
            case "run_once" -> List.of("once");
            case "become_user" -> List.of("as");
            default -> AnsibleRule.fieldsFor(name);
        };
        Optional<String> own = same.stream().filter(known::contains).findFirst();
        if (own.isPresent()) {
            return Optional.of(Messages.text("Suggest.didYouMean", own.get()));
        }
        return Optional.ofNullable(
                switch (name) {
                    case "state" -> state(value, known).orElse(null);
                    case "daemon_reload", "daemon-reload" -> Messages.text("UnitFiles.reloadHint");
                    case "become" -> Messages.text("AnsibleTasks.become");
                    case "tags" -> Messages.text("AnsibleTasks.tags");
                    case "register" -> Messages.text("AnsibleTasks.register");
                    case "delegate_to" -> Messages.text("AnsibleTasks.delegate");
                    case "until" -> Messages.text("AnsibleTasks.retries");
                    case "require", "requires" -> Messages.text("AnsibleTasks.require");
                    case "vars" -> Messages.text("AnsibleTasks.vars");
                    case "serial" -> Messages.text("AnsibleTasks.serial");
                    default -> null;
                });
    }

    /** A hint for an unknown top-level key in a {@code module.yaml}. */
    static String topKey(String name) {
        return switch (name) {
            case "serial", "require", "requires" -> field(name, "", List.of());
            default -> Suggest.hint(name.equals("tasks") ? ModuleKeys.ITEMS : name, ModuleKeys.FILE);
        };
    }

    private static Optional<String> state(String value, List<String> known) {
        return switch (value) {
            case "present", "installed", "file" -> Optional.of(Messages.text("AnsibleTasks.present"));
            case "absent", "latest", "mounted" -> flag(value, "yes", known);
            case "started" -> flag("running", "yes", known);
            case "stopped" -> flag("running", "no", known);
            case "restarted" -> Optional.of(Messages.text("AnsibleTasks.notify", "restart"));
            case "reloaded" -> Optional.of(Messages.text("AnsibleTasks.notify", "reload"));
            case "directory", "link" -> Optional.of(Messages.text("AnsibleTasks.ownType", value));
            default -> Optional.empty();
        };
    }

    private static Optional<String> flag(String field, String value, List<String> known) {
        return known.contains(field) ? Optional.of(write(field + ": " + value)) : Optional.empty();
    }

    static String write(String replacement) {
        return Messages.text("AnsibleTasks.write", replacement);
    }
}
