package dev.suil.ssh.internal.engine;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a run did for one node before the first phase.
 *
 * @param host the host facts; null if they were not read
 * @param link the connection that is still open; null if there is none
 * @param failure why the node could not be prepared; null if it could
 * @param anyFailed whether any node of the run could not be prepared
 */
public record NodeStart(
        @Nullable Map<String, Object> host,
        PreparedBuild build,
        @Nullable NodeLink link,
        @Nullable NodeFailure failure,
        boolean anyFailed) {

    public NodeStart withFailure(@Nullable NodeFailure cause) {
        return new NodeStart(host, build, link, cause, anyFailed);
    }
}
