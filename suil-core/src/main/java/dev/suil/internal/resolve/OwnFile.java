package dev.suil.internal.resolve;

import dev.suil.data.Scalar;
import dev.suil.internal.workspace.Labels.Label;
import dev.suil.internal.workspace.Layer;
import dev.suil.internal.workspace.ModuleNames;
import dev.suil.problem.Problem;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A node or role file: a layer, and the keys that are only allowed there.
 *
 * @param role the node's role; null if the file has none
 * @param layer the data without {@code role}, {@code modules} and {@code labels}
 * @param readable whether the file contains data
 * @param problems the problems found in the file
 */
public record OwnFile(
        String path,
        @Nullable Scalar role,
        ModuleNames modules,
        Map<String, Label> labels,
        Layer layer,
        boolean readable,
        List<Problem> problems) {}
