package dev.suil.ssh.internal.engine.apply;

import dev.suil.data.Origin;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.step.Retries;
import dev.suil.internal.step.Titles;
import dev.suil.internal.types.write.Effect;
import dev.suil.internal.types.write.FileBatch;
import dev.suil.internal.types.write.ShellOperation;
import dev.suil.ssh.internal.shell.Request;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An operation to send.
 *
 * @param resource its name in reports
 * @param changes the resources that it changes; empty for a handler
 * @param retries the tries that are left after this one
 * @param parts the tasks for which this is a shortcut; empty for any other
 */
record Task(
        String module,
        String resource,
        @Nullable Origin place,
        List<PlannedResource> changes,
        Request request,
        Retries retries,
        List<Task> parts) {

    Task(
            String module,
            String resource,
            @Nullable Origin place,
            List<PlannedResource> changes,
            Request request,
            Retries retries) {
        this(module, resource, place, changes, request, retries, List.of());
    }

    /** The tasks as the plan has them. Reports and records show these. */
    List<Task> planned() {
        return parts.isEmpty() ? List.of(this) : parts;
    }

    /** The files, if the plan has joined one for each change. */
    List<Effect.PlacedFile> batch() {
        return changes.size() > 1
                        && ShellOperation.of(request.operation()).trigger() == null
                        && ShellOperation.of(request.operation()).batch() instanceof FileBatch batch
                        && batch.files().size() == changes.size()
                ? batch.files()
                : List.of();
    }

    static Task ofHandler(String module, String name, Request request) {
        return new Task(module, "handler " + name, null, List.of(), request, Retries.NONE);
    }

    String summary() {
        return request.operation().summary();
    }

    /** Its name in a failure, with the title of its item. */
    String titled() {
        return changes.stream()
                .filter(change -> change.id().toString().equals(resource))
                .map(change -> Titles.beside(resource, change.declared().title()))
                .findFirst()
                .orElse(resource);
    }

    boolean optional() {
        return request.kind() == Request.Kind.OPTIONAL;
    }

    /** The request of this try. If another try can follow, a failure must not make the host skip it. */
    Request attempt() {
        return retries.times() == 0 ? request : request(Request.Kind.OPTIONAL, request.saves());
    }

    /** The next try. The first one has saved the old state. */
    Task again() {
        return new Task(
                module,
                resource,
                place,
                changes,
                request(request.kind(), List.of()),
                new Retries(retries.times() - 1, retries.delay()));
    }

    private Request request(Request.Kind kind, Collection<String> saves) {
        return new Request(
                request.number(),
                kind,
                request.operation(),
                request.limit(),
                request.notified(),
                request.completed(),
                saves,
                request.labels(),
                request.entries());
    }
}
