package dev.suil.internal.importer.playbook;

import dev.suil.internal.support.text.Messages;
import java.util.List;
import java.util.function.Predicate;

/**
 * Refuses the facts whose time of reading matters to a task. Ansible asks at a task's turn. suil decides conditions, loops
 * and names before its first change, and again after its last.
 */
record FactTiming(AnsibleTask task, TaskScope scope, DraftModule module) {

    /** No task may change the facts among {@code reads}. */
    void requireSettled(List<DraftVariable> reads) {
        for (Registered result : results(reads)) {
            List<String> paths = paths(result);
            Predicate<DraftItem> changes = item -> item.isGap()
                    || touches(item, paths)
                    || (paths.isEmpty()
                            ? !item.type().equals("assert")
                            : item.type().matches("package|upgrade|command|user"));
            refuse(result, changes, item -> paths.isEmpty() ? isDownloadFor(item, result) : changes.test(item));
        }
    }

    /** If a command decides about a download, it asks for what that brings. Once it is there, pruning would remove it. */
    private static boolean isDownloadFor(DraftItem item, Registered result) {
        return (item.type().equals("archive") || item.fields.containsKey("url"))
                && Clause.reads(item.scope.clauses()).stream().anyMatch(result::isRead);
    }

    /** For the condition that something exists. If an earlier task creates it, the second reading finds it. */
    void requireLasting(List<DraftVariable> reads) {
        for (Registered result : results(reads)) {
            List<String> paths = paths(result);
            refuse(
                    result,
                    item -> item.fields.containsKey("absent") && touches(item, paths),
                    item -> !result.before().contains(item)
                            && !item.fields.containsKey("absent")
                            && touches(item, paths)
                            && Clause.reads(item.scope.clauses()).stream().noneMatch(result::isRead));
        }
    }

    private List<Registered> results(List<DraftVariable> reads) {
        return scope.assignments().stream()
                .map(Assignment::value)
                .filter(Registered.class::isInstance)
                .map(Registered.class::cast)
                .filter(result -> reads.stream().anyMatch(result::isRead))
                .toList();
    }

    private List<String> paths(Registered result) {
        return Samples.texts(result.question().getOrDefault("path", List.of()), scope);
    }

    private boolean touches(DraftItem item, List<String> paths) {
        return Plain.concat(item.subjects, Samples.texts(item.fields.getOrDefault("creates", List.of()), item.scope))
                .stream()
                .anyMatch(subject -> paths.stream()
                        .anyMatch(path -> (subject + "/").startsWith(path + "/")
                                || (path.startsWith(subject + "/")
                                        && (!item.type().equals("directory") || item.fields.containsKey("source")))));
    }

    private void refuse(Registered result, Predicate<DraftItem> earlier, Predicate<DraftItem> inModule) {
        String reason = Messages.text("FactTiming.unsettled", result.task().text("register"));
        GapException.throwIf(result.before().stream().anyMatch(earlier), reason);
        result.users().add(task.place());
        module.lastChecks.add(() -> {
            if (module.items.stream().anyMatch(inModule)) {
                new DraftItem(task, scope, result.question(), "").reject(reason);
            }
        });
    }
}
