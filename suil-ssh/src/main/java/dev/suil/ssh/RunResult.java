package dev.suil.ssh;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.Run;
import dev.suil.problem.Problem;
import dev.suil.ssh.RunEvent.NodeResult;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The result of a run. Only suil implements this interface, and later versions may add methods. */
public interface RunResult {

    /** Why a node failed. It has no secrets. */
    interface Failure {
        String message();

        /** What the user can do about it. */
        Optional<String> hint();

        /** The first cause. */
        FailureCode code();

        /** The exception from your own code that failed the node. It is not compared, and no file stores it. */
        Optional<Throwable> cause();
    }

    /** The kind of a failure. Unlike its message, a code stays the same in later releases. They may add codes. */
    enum FailureCode {
        /** The name cannot be resolved, or the host does not answer. */
        UNREACHABLE,
        /** The host's key is unknown, changed or revoked. */
        HOST_KEY,
        /** The host refused the login, or a private key cannot be used. */
        LOGIN,
        /** sudo or doas denied access. */
        SUDO,
        /** The connection broke. The outcome of a running step is unknown. */
        CONNECTION_LOST,
        /** Another run holds the lock of the node. Try again later. */
        LOCKED,
        /** The machine or its changes differ from the reviewed plan. Nothing was changed; plan again. */
        PLAN_DIFFERS,
        /** The plan leaves the node out, because its dry run failed. */
        NOT_PLANNED,
        /** The changes need consent or a reviewed plan. Nothing was changed. */
        NEEDS_REVIEW,
        /** The changes were made, but access that has left the data is still open. */
        REMOVAL_WAITS,
        /** The node's data or modules are invalid for this host. */
        INVALID_DATA,
        /** A fact of the host cannot be read. */
        UNREADABLE,
        /** The host lacks something that the changes need. */
        WOULD_FAIL,
        /** An operation, a handler or a command failed. */
        STEP_FAILED,
        /** An operation or a command took too long. */
        TIMED_OUT,
        /** An assertion is false, a service has crashed, or a resource still differs after the apply. */
        CHECK_FAILED,
        /** suil could not log in after the changes. */
        LOCKED_OUT,
        /** The run was stopped. */
        INTERRUPTED,
        /** The facts, the record or the state on the host cannot be written. */
        NOT_RECORDED,
        /** A jar on the class path is older than suil needs. */
        LIBRARY_CONFLICT,
        /** Any other cause. */
        OTHER,
        /** The run ended before it started the node, as after a failure of another node. */
        NOT_REACHED,
        /** Your own module, type or connector threw an exception: see {@link Failure#cause}. */
        OWN_CODE;

        /** The code in JSON, such as {@code plan_differs}. */
        @JsonValue
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    Run run();

    /** The result of every node, in run order. */
    Map<String, NodeResult> nodes();

    /** Whether the run was stopped. */
    boolean interrupted();

    /** The errors in the workspace's data. Only a run that reads facts continues if there are any. */
    List<Problem> problems();

    /** An entry for every node that did not succeed. */
    Map<String, Failure> failures();

    /** The nodes for which {@link #changes} is true, in run order. */
    List<String> changed();

    /** Whether all nodes succeeded. A run without nodes is not OK, except for a shard, which may have none. */
    boolean ok();

    /**
     * Whether an apply changed something, or a dry run found differences, also on a node that then failed. A step with
     * an unknown outcome counts. A step that failed, or was taken back, does not.
     */
    boolean changes();

    /** The result in plain maps and lists. Results, codes and problems are spelled as in the JSON of the command line. */
    Map<String, @Nullable Object> toJava();
}
