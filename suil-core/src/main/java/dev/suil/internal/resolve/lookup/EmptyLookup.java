package dev.suil.internal.resolve.lookup;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Written;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Glob;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.data.LookupMarker.Self;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Explains why a lookup finds nothing, and how to fix it. */
record EmptyLookup(LookupMarker marker, String message, String hint) {

    /** @param lookups the lookups that found nothing for {@code marker} in the node {@code asking} */
    static EmptyLookup of(LookupMarker marker, String asking, Lookups lookups) {
        String wanted =
                (marker.fact() ? "the fact " : "") + marker.field() + filter(marker, lookups.environments(asking));
        String message = lookups.searchesWorkspace()
                ? Messages.text("Lookups.emptyInWorkspace", wanted)
                : Messages.text("Lookups.emptyInRun", wanted);
        return new EmptyLookup(marker, message, hint(marker, asking, lookups));
    }

    Problem problem(String asking, KeyPath path) {
        return Problem.of(ProblemCode.LOOKUP_EMPTY, marker.origin(), message)
                .withNode(asking)
                .withPath(path)
                .withHint(hint);
    }

    private static String filter(LookupMarker marker, Environments environments) {
        List<String> filter = new ArrayList<>();
        if (marker.role() != null) {
            filter.add("role: " + marker.role());
        }
        if (!marker.nodes().equals("*")) {
            filter.add("nodes: " + marker.nodes());
        }
        if (marker.self() != Self.INCLUDE) {
            filter.add("self: " + marker.self().name().toLowerCase(Locale.ROOT));
        }
        if (marker.ip() != LookupMarker.Ip.ANY) {
            filter.add("ip: " + marker.ip().name().toLowerCase(Locale.ROOT));
        }
        marker.labels().forEach((name, value) -> filter.add("label " + name + ": " + value));
        if (!environments.names().isEmpty() && marker.self() != Self.ONLY) {
            filter.add("environment: " + environments);
        }
        return filter.isEmpty() ? "" : " (" + String.join(", ", filter) + ")";
    }

    private static String hint(LookupMarker marker, String asking, Lookups lookups) {
        Lookups workspace = lookups.workspace();
        List<String> others = workspace.sources(marker, asking);
        if (!others.isEmpty()) {
            return others.size() == 1
                    ? Messages.text("Lookups.otherNodeHasIt", others.get(0))
                    : Messages.text("Lookups.otherNodesHaveIt", others.get(0), others.size() - 1);
        }
        List<SuppliedFact> facts = workspace.facts(marker, asking);
        if (facts.stream().anyMatch(SuppliedFact::isUnknown)) {
            return Messages.text("Lookups.scopeHint");
        } else if (!facts.isEmpty()) {
            return Messages.text("EmptyLookup.noValueYetHint", facts.get(0).node());
        } else if (marker.fact()) {
            return Messages.text("EmptyLookup.noSupplierHint");
        } else if (lookups.mayBeInOsLayer(marker, asking)) {
            return Messages.text("Lookups.unknownOsHint");
        } else if (workspace.mayBeInOsLayer(marker, asking)) {
            return Messages.text("Lookups.scopeHint");
        }
        List<String> excluded = workspace.nodes().stream()
                .filter(node -> workspace.excludes(marker, asking, node.name())
                        && !LookupResult.on(node, marker).values().isEmpty())
                .map(SeenNode::name)
                .toList();
        if (!excluded.isEmpty()) {
            return Messages.text("EmptyLookup.excludedHint", NodeLookup.names(excluded));
        }
        return nearest(marker, workspace.nodes())
                .map(near -> Messages.text("Suggest.didYouMean", near))
                .orElse(
                        marker.self() == Self.ONLY
                                ? Messages.text("Lookups.setHereHint", marker.field())
                                : Messages.text("Lookups.noMatchHint", marker.field()));
    }

    /** Suggests the role, node or field with the most similar name, if the one in the marker does not exist. */
    private static Optional<String> nearest(LookupMarker marker, List<? extends SeenNode> nodes) {
        Set<String> roles = nodes.stream().map(SeenNode::role).collect(Collectors.toSet());
        String role = marker.role();
        if (role != null && !roles.contains(role)) {
            return Suggest.nearest(role, roles).map(near -> "role: " + near);
        }
        Glob glob = Glob.of(marker.nodes());
        if (nodes.stream().noneMatch(node -> glob.matches(node.name()))) {
            List<String> names = nodes.stream().map(SeenNode::name).toList();
            return Suggest.nearest(marker.nodes(), names).map(near -> "nodes: " + near);
        }
        return nearestField(
                marker.field(),
                nodes.stream()
                        .filter(node -> glob.matches(node.name()) && (role == null || role.equals(node.role())))
                        .toList());
    }

    private static Optional<String> nearestField(KeyPath field, List<? extends SeenNode> nodes) {
        List<Entries<? extends Written>> level = new ArrayList<>();
        nodes.forEach(node -> level.add(node.data()));
        KeyPath before = KeyPath.ROOT;
        for (String segment : field.segments()) {
            List<Entries<? extends Written>> below = new ArrayList<>();
            Set<String> keys = new LinkedHashSet<>();
            boolean exists = false;
            for (Entries<? extends Written> entries : level) {
                keys.addAll(entries.keys());
                Written value = entries.get(segment);
                exists |= value != null;
                Entries<? extends Written> inside = Contents.entries(value);
                if (inside != null) {
                    below.add(inside);
                }
            }
            if (!exists) {
                KeyPath parent = before;
                return Suggest.nearest(segment, keys).map(near -> "field: " + parent.child(near));
            }
            level.clear();
            level.addAll(below);
            before = before.child(segment);
        }
        return Optional.empty();
    }
}
