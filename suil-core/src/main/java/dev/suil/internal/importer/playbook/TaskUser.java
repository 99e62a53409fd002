package dev.suil.internal.importer.playbook;

import dev.suil.internal.support.text.Messages;
import java.util.List;
import java.util.Optional;

/** Finds the user as whom Ansible runs a task. suil runs an item as root, unless it has {@code as}. */
final class TaskUser {

    static final String ROOT = "root";

    private TaskUser() {}

    /** Empty if the project does not say who logs in. */
    static String login(ImportedHost host, TaskScope scope) {
        return ofPlay("user", scope)
                .orElseGet(() -> host.setting(scope.keywords().get("remote_user"), "ansible_user", "ansible_ssh_user"));
    }

    /** A name, or a template for it. */
    static String of(TaskScope scope) {
        List<String> users = scope.play().hosts.stream()
                .map(host -> on(host, scope))
                .distinct()
                .toList();
        GapException.throwIf(users.size() > 1, Messages.text("TaskUser.differs", String.join(", ", users)));
        return users.get(0);
    }

    /** Whether the project says that a play runs as root on all its hosts. */
    static boolean isRoot(TaskScope scope) {
        return scope.play().hosts.stream()
                .allMatch(host -> Plain.isYes(setting("become", host, scope))
                        ? setting("become_user", host, scope).matches("|root")
                        : login(host, scope).equals(ROOT));
    }

    private static String on(ImportedHost host, TaskScope scope) {
        String become = setting("become", host, scope);
        if (Expressions.isComputed(become)) {
            List<String> values = Samples.texts(become, scope);
            GapException.throwIf(values.size() != 1, Messages.text("TaskUser.computed"));
            become = values.get(0);
        }
        String user = Plain.isYes(become) ? setting("become_user", host, scope) : login(host, scope);
        if (user.isEmpty() && !Plain.isYes(become)) {
            GapException.throwIf(
                    !become.isEmpty() || scope.keywords().containsKey("become_user"),
                    Messages.text("TaskUser.unknown"));
            scope.play()
                    .draft
                    .remark(PlaybookDraft.Remark.AS_ROOT, scope.play().source.place());
        }
        return user.isEmpty() ? ROOT : user;
    }

    private static String setting(String keyword, ImportedHost host, TaskScope scope) {
        return ofPlay(keyword, scope)
                .orElseGet(() -> host.setting(scope.keywords().get(keyword), "ansible_" + keyword));
    }

    private static Optional<String> ofPlay(String keyword, TaskScope scope) {
        return scope.candidates("ansible_" + keyword).stream()
                .filter(one -> one.written() != null)
                .findFirst()
                .map(one -> Plain.text(one.value()));
    }
}
