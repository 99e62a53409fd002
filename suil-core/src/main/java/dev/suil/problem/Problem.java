package dev.suil.problem;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.internal.support.problem.KeptCauses;
import dev.suil.internal.support.problem.TerminalSanitizer;
import dev.suil.internal.support.text.Messages;
import java.io.Serializable;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A problem in the workspace, with everything needed to fix it. Create it with {@link #of} and the {@code with}
 * methods.
 *
 * @param code the type of problem
 * @param message a sentence in lower case without a full stop
 * @param place the location in the files; null for none
 * @param node the first node with the problem, by name; null if the problem does not belong to particular nodes
 * @param others how many more nodes have the same problem
 * @param path the path of mapping keys, without list positions; null for none
 * @param other a related location: the value in a lower layer, the first of two equal keys, or the reference to a
 *     missing file
 * @param hint how to fix it
 */
public record Problem(
        ProblemCode code,
        String message,
        @Nullable Origin place,
        @Nullable String node,
        int others,
        @Nullable KeyPath path,
        @Nullable Origin other,
        @Nullable String hint)
        implements Serializable {

    /**
     * Removes control characters, because a message may quote output from a host, which must not control the terminal.
     */
    public Problem {
        message = TerminalSanitizer.of(message);
        hint = hint == null ? null : TerminalSanitizer.of(hint);
    }

    public static Problem of(ProblemCode code, @Nullable Origin place, String message) {
        return new Problem(code, message, place, null, 0, null, null, null);
    }

    public Problem withMessage(String message) {
        return keeping(new Problem(code, message, place, node, others, path, other, hint));
    }

    public Problem withPlace(@Nullable Origin place) {
        return keeping(new Problem(code, message, place, node, others, path, other, hint));
    }

    /** Returns a copy attributed to one node. */
    public Problem withNode(@Nullable String node) {
        return withNodes(node, 0);
    }

    /** Returns a copy attributed to {@code node}, the first by name, and to {@code others} more nodes. */
    public Problem withNodes(@Nullable String node, int others) {
        return keeping(new Problem(code, message, place, node, others, path, other, hint));
    }

    public Problem withPath(@Nullable KeyPath path) {
        return keeping(new Problem(code, message, place, node, others, path, other, hint));
    }

    public Problem withOther(@Nullable Origin other) {
        return keeping(new Problem(code, message, place, node, others, path, other, hint));
    }

    public Problem withHint(@Nullable String hint) {
        return keeping(new Problem(code, message, place, node, others, path, other, hint));
    }

    private Problem keeping(Problem copy) {
        return KeptCauses.keep(copy, KeptCauses.of(this));
    }

    /**
     * The exception from your own module, type or source that led to this problem. It is not compared or serialized.
     */
    public Optional<Throwable> cause() {
        return Optional.ofNullable(KeptCauses.of(this));
    }

    /** The affected nodes as shown in messages, such as {@code web-01 and 51 more nodes}; empty if there is no node. */
    public String nodes() {
        if (node == null || others == 0) {
            return node == null ? "" : node;
        }
        return others == 1
                ? Messages.text("Problem.oneMoreNode", node)
                : Messages.text("Problem.moreNodes", node, others);
    }

    /**
     * The problem as text: location, node, path and message, then the related location and the hint, each on its own
     * line.
     */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        if (place != null) {
            text.append(place).append(": ");
        }
        if (node != null) {
            text.append(others == 0 ? "node " : "nodes ").append(nodes()).append(": ");
        }
        if (path != null && !path.isRoot()) {
            text.append(path).append(": ");
        }
        text.append(message).append(" [").append(code.id()).append(']');
        if (other != null) {
            text.append("\n  " + Messages.text("Problem.seeAlso") + " ").append(other);
        }
        if (hint != null) {
            text.append("\n  ").append(hint);
        }
        return text.toString();
    }
}
