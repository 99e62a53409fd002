package dev.suil.ssh.internal.node;

import dev.suil.internal.plan.Desired;
import dev.suil.resource.ResourceId;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the resource that made a joined operation fail: the one that the reason names. */
final class Culprit {

    private Culprit() {}

    /** Returns {@code task} under the name and place of that resource; unchanged if the output names none. */
    static Task of(Task task, String output, List<Desired> desired) {
        String reason = Reason.in(output).orElse("");
        Optional<ResourceId> named = task.resources().size() < 2
                ? Optional.empty()
                : task.resources().stream().filter(id -> isNamed(id, reason)).findFirst();
        return desired.stream()
                .filter(module -> module.module().equals(task.module()))
                .flatMap(module -> module.resources().stream())
                .filter(item -> named.equals(Optional.of(item.id())))
                .findFirst()
                .map(item -> new Task(
                        task.number(),
                        task.module(),
                        item.id().toString(),
                        task.resources(),
                        task.last(),
                        item.declared().place(),
                        task.request()))
                .orElse(task);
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
