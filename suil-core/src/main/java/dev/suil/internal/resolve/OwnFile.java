package dev.suil.internal.resolve;

import dev.suil.data.Scalar;
import dev.suil.internal.workspace.Labels.Label;
import dev.suil.internal.workspace.Layer;
import dev.suil.internal.workspace.ModuleNames;
import dev.suil.problem.Problem;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node or role file: a layer, and the keys that are only allowed there.
 *
 * @param role the node's role; null if the file has none
 * @param layer the data without {@code role}, {@code modules} and {@code labels}
 * @param readable whether the file contains data
 * @param problems the problems found in the file
 * @param generated the JSON file or source below this YAML file; null for none. It has the role
 */
public record OwnFile(
        String path,
        @Nullable Scalar role,
        ModuleNames modules,
        Map<String, Label> labels,
        Layer layer,
        boolean readable,
        List<Problem> problems,
        @Nullable OwnFile generated) {

    /** This file above a generated one, with the role, modules and problems of both. */
    OwnFile over(OwnFile below) {
        ModuleNames both = new ModuleNames(
                ModuleNames.join(List.of(below.modules, modules)), below.modules.replaces() || modules.replaces());
        return new OwnFile(
                path,
                below.role,
                both,
                labels,
                layer,
                readable && below.readable,
                Stream.concat(below.problems.stream(), problems.stream()).toList(),
                below);
    }

    /** The files that have its labels and data, lowest first. */
    public Stream<OwnFile> parts() {
        return generated == null ? Stream.of(this) : Stream.of(generated, this);
    }
}
