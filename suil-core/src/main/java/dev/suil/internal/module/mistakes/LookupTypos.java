package dev.suil.internal.module.mistakes;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.data.LookupMarker;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.resolve.lookup.FactFiles;
import dev.suil.internal.resolve.lookup.NodeLookup;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.DeploymentKey;
import dev.suil.internal.workspace.Names;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the optional lookups that are empty because they name something that exists nowhere in the workspace. */
public final class LookupTypos {

    private final @Nullable WorkspaceData data;
    private final Map<LookupMarker, Optional<Problem>> known = new HashMap<>();

    public LookupTypos(Directory directory) {
        this.data = ResolvedRun.of(directory).workspace();
    }

    /** The warnings for some {@code lookups} of {@code node}. */
    public List<Problem> of(Node node, List<NodeLookup> lookups) {
        WorkspaceData workspace = data;
        List<Problem> warnings = new ArrayList<>();
        for (NodeLookup lookup : lookups) {
            if (workspace != null
                    && lookup.marker().optional()
                    && lookup.nodes().isEmpty()
                    && lookup.facts().isEmpty()) {
                known.computeIfAbsent(lookup.marker(), marker -> find(marker, workspace))
                        .ifPresent(warning ->
                                warnings.add(warning.withNode(node.name()).withPath(lookup.path())));
            }
        }
        return warnings;
    }

    private static Optional<Problem> find(LookupMarker marker, WorkspaceData data) {
        String role = marker.role();
        if (role != null && !data.roles().contains(role)) {
            return warning(marker, "role: " + role, Suggest.hint(role, data.roles()));
        }
        for (Map.Entry<String, String> label : marker.labels().entrySet()) {
            List<String> values = data.labelValues(label.getKey());
            if (!values.contains(label.getValue()) && !hasLayer(label.getKey(), label.getValue(), data)) {
                return warning(
                        marker,
                        "labels: {" + label.getKey() + ": " + label.getValue() + "}",
                        Suggest.nearest(label.getValue(), values)
                                .map(near -> Messages.text("Suggest.didYouMean", near))
                                .orElse(Messages.text("LookupTypos.labelHint")));
            }
        }
        List<String> keys = marker.field().segments();
        if (marker.fact()) {
            return keys.get(0).equals(FactFiles.HOST) || data.hasModule(keys.get(0))
                    ? Optional.empty()
                    : warning(marker, "fact: " + marker.field(), Messages.text("LookupReader.factHint"));
        }
        boolean setting = keys.size() == 2
                && keys.get(0).equals("deployment")
                && DeploymentKey.of(keys.get(1)).isPresent();
        return setting || data.otherReaders().canFind(marker.field())
                ? Optional.empty()
                : warning(marker, "field: " + marker.field(), Messages.text("LookupTypos.fieldHint"));
    }

    private static boolean hasLayer(String label, String value, WorkspaceData data) {
        String placeholder = "label." + label;
        return Names.isName(value)
                && data.common().hierarchy().patterns().stream()
                        .filter(pattern -> pattern.hasOnly(placeholder))
                        .anyMatch(pattern -> data.layers().files().isLayer("data/" + pattern.path(name -> value)));
    }

    private static Optional<Problem> warning(LookupMarker marker, String written, String hint) {
        return Optional.of(
                Problem.of(ProblemCode.LOOKUP_EMPTY, marker.origin(), Messages.text("LookupTypos.nowhere", written))
                        .withHint(hint));
    }
}
