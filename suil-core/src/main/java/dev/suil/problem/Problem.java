package dev.suil.problem;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.internal.json.JsonTrees;
import dev.suil.internal.json.ProblemsJson;
import dev.suil.internal.support.problem.TerminalSanitizer;
import dev.suil.internal.support.text.Messages;
import java.io.Serializable;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A problem in the workspace, with everything needed to fix it. Create it with {@link #of} and the {@code with}
 * methods. Immutable.
 */
@JsonAutoDetect(fieldVisibility = JsonAutoDetect.Visibility.ANY)
public final class Problem implements Serializable {

    private static final long serialVersionUID = 1L;

    private final ProblemCode code;
    private final String message;
    private final @Nullable Origin place;
    private final @Nullable String node;
    private final int others;
    private final @Nullable KeyPath path;
    private final @Nullable Origin other;
    private final @Nullable String hint;
    private final transient @Nullable Throwable cause;

    /**
     * Removes control characters, because a message may quote output from a host, which must not control the terminal.
     */
    private Problem(
            ProblemCode code,
            String message,
            @Nullable Origin place,
            @Nullable String node,
            int others,
            @Nullable KeyPath path,
            @Nullable Origin other,
            @Nullable String hint,
            @Nullable Throwable cause) {
        this.code = code;
        this.message = TerminalSanitizer.of(message);
        this.place = place;
        this.node = node;
        this.others = others;
        this.path = path;
        this.other = other;
        this.hint = hint == null ? null : TerminalSanitizer.of(hint);
        this.cause = cause;
    }

    public static Problem of(ProblemCode code, @Nullable Origin place, String message) {
        return new Problem(code, message, place, null, 0, null, null, null, null);
    }

    public Problem withMessage(String message) {
        return new Problem(code, message, place, node, others, path, other, hint, cause);
    }

    public Problem withPlace(@Nullable Origin place) {
        return new Problem(code, message, place, node, others, path, other, hint, cause);
    }

    /** Returns a copy attributed to one node. */
    public Problem withNode(@Nullable String node) {
        return withNodes(node, 0);
    }

    /** Returns a copy attributed to {@code node}, the first by name, and to {@code others} more nodes. */
    public Problem withNodes(@Nullable String node, int others) {
        return new Problem(code, message, place, node, others, path, other, hint, cause);
    }

    public Problem withPath(@Nullable KeyPath path) {
        return new Problem(code, message, place, node, others, path, other, hint, cause);
    }

    public Problem withOther(@Nullable Origin other) {
        return new Problem(code, message, place, node, others, path, other, hint, cause);
    }

    public Problem withHint(@Nullable String hint) {
        return new Problem(code, message, place, node, others, path, other, hint, cause);
    }

    public Problem withCause(@Nullable Throwable cause) {
        return new Problem(code, message, place, node, others, path, other, hint, cause);
    }

    /** The type of problem. */
    public ProblemCode code() {
        return code;
    }

    /** A sentence in lower case without a full stop. */
    public String message() {
        return message;
    }

    /** The location in the files; null for none. */
    public @Nullable Origin place() {
        return place;
    }

    /** The first node with the problem, by name; null if the problem does not belong to particular nodes. */
    public @Nullable String node() {
        return node;
    }

    /** How many more nodes have the same problem. */
    public int others() {
        return others;
    }

    /** The path of mapping keys, without list positions; null for none. */
    public @Nullable KeyPath path() {
        return path;
    }

    /** A related location, such as the value in a lower layer or the first of two equal keys; null for none. */
    public @Nullable Origin other() {
        return other;
    }

    /** How to fix it; null if the message says enough. */
    public @Nullable String hint() {
        return hint;
    }

    /**
     * The exception from your own module, type or source that led to this problem. It is not compared or serialized.
     */
    public Optional<Throwable> cause() {
        return Optional.ofNullable(cause);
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

    /** The problem as the commands print it with {@code --json}, in plain maps and lists. */
    public Map<String, @Nullable Object> toJava() {
        return JsonTrees.object(json -> ProblemsJson.fields(this, json));
    }

    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof Problem that && compared().equals(that.compared());
    }

    @Override
    public int hashCode() {
        return compared().hashCode();
    }

    private List<@Nullable Object> compared() {
        return Arrays.asList(code, message, place, node, others, path, other, hint);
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
