package dev.suil;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.internal.json.DirectoryJson;
import dev.suil.internal.json.JsonTrees;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of resolving a {@link Run}: its nodes with their data, in phases and in the order in which they are
 * changed. Immutable. Only suil implements this interface; later versions may add methods.
 */
public interface Directory {

    /** A phase of the run. */
    interface Phase {
        String name();

        /** How many of its nodes run in parallel, at least 1. */
        int parallel();

        /** How many nodes may fail before no more are started. */
        int maxFailures();

        /** The names of its nodes, in order. */
        List<String> nodes();
    }

    /** The run that was resolved. */
    Run run();

    /** All phases in order, including those without nodes. */
    List<Phase> phases();

    /** The nodes in run order: by phase, then by name. */
    List<Node> nodes();

    /** The names of all nodes that lookups searched, sorted. */
    List<String> seen();

    /** Probable mistakes in the data that are not errors. */
    List<Problem> warnings();

    /**
     * Problems in omitted nodes, and in files that no node needs. Empty if this {@code Directory} comes from
     * {@link OpenWorkspace#resolve}, which throws them instead.
     */
    List<Problem> problems();

    Optional<Node> node(String name);

    /**
     * Resolves a node in this {@code Directory} again for {@code os}, which was just read from its host. This
     * recomputes its layers, modules, lookups and phase. It reads no other node, and changes neither the other nodes
     * nor this object.
     *
     * @throws SuilException if its data is invalid on that OS
     * @throws IllegalArgumentException if this {@code Directory} does not contain the node
     */
    Node probed(String name, OsFacts os);

    /** The document of {@code suil config --json}, in plain maps and lists. Jackson writes this. */
    @JsonValue
    default Map<String, @Nullable Object> toJava() {
        return JsonTrees.object(json -> DirectoryJson.fields(this, false, json));
    }

    /** Writes that document, and flushes {@code out}, which stays open. */
    default void write(OutputStream out) throws IOException {
        DirectoryJson.write(this, false, out);
    }
}
