package dev.suil.internal.validate.mistakes;

import dev.suil.Node;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.resolve.lookup.FactFiles;
import dev.suil.internal.resolve.lookup.NodeLookup;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.DeploymentKey;
import dev.suil.internal.workspace.Names;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the lookups that miss a node by a typo, or name something that exists nowhere in the workspace. */
final class LookupTypos {

    private final WorkspaceData data;
    private final LabelTypos labels;
    private final Map<LookupMarker, List<Problem>> misnamed = new HashMap<>();
    private final Map<LookupMarker, Optional<Problem>> known = new HashMap<>();

    /** @param searched the nodes that the lookups search */
    LookupTypos(WorkspaceData data, Collection<String> searched) {
        this.data = data;
        this.labels = new LabelTypos(data, searched);
    }

    /** The warnings for some {@code lookups} of {@code node}. */
    List<Problem> of(Node node, List<NodeLookup> lookups) {

        List<Problem> warnings = new ArrayList<>();
        for (NodeLookup lookup : lookups) {
            List<Problem> typos = lookup.marker().labels().isEmpty()
                    ? List.of()
                    : misnamed.computeIfAbsent(lookup.marker(), labels::in);
            Optional<Problem> nowhere = lookup.marker().optional()
                            && lookup.nodes().isEmpty()
                            && lookup.facts().isEmpty()
                    ? known.computeIfAbsent(lookup.marker(), marker -> find(marker, data))
                    : Optional.empty();
            typos.forEach(
                    typo -> warnings.add(typo.withMessage(nowhere.orElse(typo).message())));
            nowhere.filter(warning -> typos.isEmpty())
                    .ifPresent(warning ->
                            warnings.add(warning.withPath(lookup.path()).withNode(node.name())));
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
                        Suggest.didYouMean(label.getValue(), values).orElse(Messages.text("LookupTypos.labelHint")));
            }
        }
        List<String> keys = marker.field().segments();
        if (marker.fact()) {
            return keys.get(0).equals(FactFiles.HOST) || data.modules().has(keys.get(0))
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
