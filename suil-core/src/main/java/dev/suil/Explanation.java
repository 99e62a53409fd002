package dev.suil;

import dev.suil.data.Origin;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Where a value comes from on each node of a run, layer by layer. Immutable. Only suil implements this interface.
 *
 * <pre>{@code
 * List<Origin> layers = opened.explain(Run.all(), KeyPath.of("nginx", "port")).origins().get("web-01.example.com");
 * }</pre>
 */
public interface Explanation {

    /**
     * For each node, in run order: the places that set, extend or delete the value, lowest layer first. The list is empty
     * if no layer of the node has the path. For the root, the places are whole files.
     */
    Map<String, List<Origin>> origins();

    /** The problems of the nodes that are left out. */
    List<Problem> problems();

    /** Returns a copy whose JSON also lists the layers that do not exist, as with {@code --all-layers}. */
    Explanation withAllLayers();

    /** The document of {@code suil explain --json}, in plain maps and lists. */
    Map<String, @Nullable Object> toJava();

    /** Writes that document, and flushes {@code out}, which stays open. */
    void write(OutputStream out) throws IOException;
}
