package dev.suil.ssh.internal.node;

import dev.suil.data.Origin;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.internal.remote.Request;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An operation to send.
 *
 * @param resources the resources that it changes; empty for a handler
 * @param last whether it is the last operation of these resources
 */
record Task(
        int number,
        String module,
        String resource,
        List<ResourceId> resources,
        boolean last,
        @Nullable Origin place,
        Request request) {

    String summary() {
        return request.operation().summary();
    }

    boolean optional() {
        return request.kind() == Request.Kind.OPTIONAL;
    }
}
