package dev.suil.ssh.internal.engine.apply;

import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.Titles;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.internal.event.Reason;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the resource that made a joined operation fail: the one that the reason names. */
final class Culprit {

    private Culprit() {}

    /** Returns {@code task} under the name and place of that resource; unchanged if the output names none. */
    static Task of(Task task, String output) {
        String reason = Reason.in(output).orElse("");
        return task.changes().stream()
                .filter(change -> task.changes().size() > 1 && isNamed(change.id(), reason))
                .findFirst()
                .map(change -> new Task(
                        task.module(),
                        change.id().toString(),
                        change.place(),
                        task.changes(),
                        task.request(),
                        task.retries()))
                .orElse(task);
    }

    /** The name of a resource in a failure, with its title and its place. */
    static String placed(DeclaredResource item) {
        return Titles.beside(item.resource().id(), item.title())
                + (item.place() == null ? "" : " (" + item.place() + ")");
    }

    /** A script works inside a file's folder, so it prints only the last part of the path. */
    private static boolean isNamed(ResourceId id, String reason) {
        String name = id.name();
        boolean path = name.startsWith("/");
        String start = path ? "(^|/)" : "(?<![\\w.+-])";
        return (path ? Stream.of(name.substring(name.lastIndexOf('/') + 1)) : Stream.of(name.split(", ")))
                .map(word -> Pattern.compile(start + Pattern.quote(word) + "(?![\\w+/-]|\\.\\w)"))
                .anyMatch(word -> word.matcher(reason).find());
    }
}
