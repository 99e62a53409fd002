package dev.suil.ssh.internal.node.apply;

import dev.suil.internal.plan.shortcut.Shortcut;
import dev.suil.plan.PlannedResource;
import dev.suil.resource.Retries;
import dev.suil.ssh.internal.remote.Request;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;

/** Replaces consecutive tasks with a {@link Shortcut}, if one can do their work. */
final class JoinedTasks {
    /** For fewer, a failure would cost more than a success saves. */
    private static final int FEWEST = 4;

    private JoinedTasks() {}

    static List<Task> of(List<Task> tasks) {
        List<Task> joined = new ArrayList<>();
        for (int at = 0; at < tasks.size(); ) {
            Task next = first(tasks.subList(at, tasks.size()));
            joined.add(next);
            at += next.planned().size();
        }
        return joined;
    }

    private static Task first(List<Task> tasks) {
        for (Shortcut shortcut : tasks.size() < FEWEST ? List.<Shortcut>of() : Shortcut.kinds()) {
            int count = 0;
            for (Task task : tasks) {
                if (!mayJoin(task, tasks.get(0)) || !shortcut.add(task.request().operation(), task.changes())) {
                    break;
                }
                count++;
            }
            if (count >= FEWEST) {
                return joined(List.copyOf(tasks.subList(0, count)), shortcut);
            }
        }
        return tasks.get(0);
    }

    /** Changes that notify the same handlers also go back together. */
    private static boolean mayJoin(Task task, Task first) {
        Request request = task.request();
        return task.attempt().kind() == Request.Kind.RESOURCE
                && task.changes().get(0).operations().size() == 1
                && request.operation().trigger() == null
                && request.operation().timeout() == null
                && request.notified().equals(first.request().notified());
    }

    private static Task joined(List<Task> parts, Shortcut shortcut) {
        Task first = parts.get(0);
        List<PlannedResource> changes = new ArrayList<>();
        List<String> saves = new ArrayList<>();
        Set<String> labels = new LinkedHashSet<>();
        List<Integer> entries = new ArrayList<>();
        StringJoiner sent = new StringJoiner("\n");
        for (Task part : parts) {
            changes.addAll(part.changes());
            saves.addAll(part.request().saves());
            labels.addAll(part.request().labels());
            entries.addAll(part.request().entries().numbers());
            sent.add(part.request().entries().sent());
        }
        Request request = new Request(
                first.request().number(),
                Request.Kind.SHORTCUT,
                shortcut.operation(first.summary()),
                first.request().limit(),
                first.request().notified(),
                List.of(),
                saves,
                labels,
                new Request.Entries(entries, sent.toString(), true));
        return new Task(first.module(), first.resource(), first.place(), changes, request, Retries.NONE, parts);
    }
}
