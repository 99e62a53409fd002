package dev.suil.ssh.internal.engine.apply;

import dev.suil.internal.plan.shortcut.Shortcut;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.step.Retries;
import dev.suil.internal.types.write.PathScript;
import dev.suil.internal.types.write.ShellOperation;
import dev.suil.resource.Operation;
import dev.suil.ssh.internal.shell.Request;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Replaces consecutive tasks with a {@link Shortcut}, if one can do their work. */
final class JoinedTasks {
    private static final Pattern FINISHED = Pattern.compile("(?m)^" + Shortcut.FINISHED + "(\\d{1,9})$");

    private JoinedTasks() {}

    /** Takes the next task to send. A shortcut is made only now, because it holds the content of its files. */
    static Task take(Deque<Task> tasks) {
        for (Shortcut shortcut : tasks.size() < 2 ? List.<Shortcut>of() : Shortcut.kinds()) {
            int count = 0;
            for (Task task : tasks) {
                if (!mayJoin(task, tasks.element())
                        || !shortcut.add(task.request().operation(), task.changes())) {
                    break;
                }
                count++;
            }
            if (count >= shortcut.fewest()) {
                List<Task> parts = Stream.generate(tasks::remove).limit(count).toList();
                return joined(parts, shortcut::operation);
            }
        }
        Task task = tasks.remove();
        return task.batch().isEmpty() ? task : joined(List.of(task), summary -> declining(task));
    }

    /** Files that the plan has joined are a shortcut too, so that one file cannot fail the files before it. */
    private static Operation declining(Task task) {
        Operation all = PathScript.group(task.summary(), List.copyOf(task.batch()), Shortcut.CUT_OFF);
        String user = task.request().operation().user();
        return new ShellOperation(
                task.summary(), Shortcut.declining(all.script()), null, null, user, null, null, all.inputBytes());
    }

    /** Changes that notify the same handlers also roll back together. */
    private static boolean mayJoin(Task task, Task first) {
        Request request = task.request();
        return task.attempt().kind() == Request.Kind.RESOURCE
                && task.changes().get(0).operations().size() == 1
                && ShellOperation.of(request.operation()).trigger() == null
                && request.operation().timeout() == null
                && request.notified().equals(first.request().notified());
    }

    /**
     * Splits the output of a group at its reports.
     *
     * @param finished how many changes are done. Only a line that fits this number is a report
     * @return the output of each change, up to the first unfinished one
     */
    static List<String> outputs(String output, int finished) {
        List<String> outputs = new ArrayList<>(Collections.nCopies(finished + 1, ""));
        int from = 0;
        int last = 0;
        for (Matcher line = FINISHED.matcher(output); line.find(); ) {
            int number = Integer.parseInt(line.group(1));
            if (number > last && number <= finished) {
                outputs.set(number - 1, output.substring(from, line.start()));
                from = line.end();
                last = number;
            }
        }
        outputs.set(finished, output.substring(from));
        return outputs;
    }

    private static Task joined(List<Task> parts, Function<String, Operation> shortcut) {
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
                operation(shortcut, first.summary()),
                first.request().limit(),
                first.request().notified(),
                List.of(),
                saves,
                labels,
                new Request.Entries(entries, sent.toString(), true));
        return new Task(first.module(), first.resource(), first.place(), changes, request, Retries.NONE, parts);
    }

    private static Operation operation(Function<String, Operation> shortcut, String summary) {
        try {
            return shortcut.apply(summary);
        } catch (UncheckedIOException e) {
            // A file of the workspace has changed. Its own task reports that.
            return Operation.of(summary, "exit " + Shortcut.DECLINED + "\n");
        }
    }
}
