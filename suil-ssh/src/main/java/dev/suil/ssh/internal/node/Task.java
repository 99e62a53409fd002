package dev.suil.ssh.internal.node;

import dev.suil.data.Origin;
import dev.suil.resource.ResourceId;
import dev.suil.resource.Retries;
import dev.suil.ssh.internal.remote.Request;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An operation to send.
 *
 * @param resources the resources that it changes; empty for a handler
 * @param last whether it is the last operation of these resources
 * @param retries the tries that are left after this one
 */
record Task(
        int number,
        String module,
        String resource,
        List<ResourceId> resources,
        boolean last,
        @Nullable Origin place,
        Request request,
        Retries retries) {

    /** An operation with one try. */
    Task(
            int number,
            String module,
            String resource,
            List<ResourceId> resources,
            boolean last,
            @Nullable Origin place,
            Request request) {
        this(number, module, resource, resources, last, place, request, Retries.NONE);
    }

    String summary() {
        return request.operation().summary();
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
        Retries left = new Retries(retries.times() - 1, retries.delay());
        return new Task(number, module, resource, resources, last, place, request(request.kind(), List.of()), left);
    }

    private Request request(Request.Kind kind, Collection<String> saves) {
        return new Request(
                number,
                kind,
                request.operation(),
                request.limit(),
                request.notified(),
                request.completed(),
                saves,
                request.labels());
    }
}
