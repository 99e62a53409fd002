package dev.suil.internal.resolve;

import dev.suil.Node;
import dev.suil.SuilException;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.resolve.lookup.Expansion;
import dev.suil.internal.resolve.lookup.Lookups;
import dev.suil.internal.resolve.lookup.NodeLookup;
import dev.suil.internal.resolve.phase.Phases;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.problem.ProblemCollector;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.threads.Workers;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.DeploymentReader;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.internal.workspace.phase.PhaseDefinition;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the merged nodes of a run into resolved nodes: expands lookups and finds their phases. */
final class Resolution {

    private static final String DEPLOYMENT = "deployment";

    private final List<PhaseDefinition> rules;
    private final Lookups lookups;
    private final ProblemCollector reported;
    private final Tolerance tolerance;
    private final Cancellation cancellation;
    private final Workers workers;
    private final JumpHosts jumpHosts;

    Resolution(
            WorkspaceData data,
            List<PhaseDefinition> rules,
            Lookups lookups,
            ProblemCollector reported,
            Tolerance tolerance,
            Cancellation cancellation,
            Workers workers) {
        this.jumpHosts = data.jumpHosts();
        this.workers = workers;
        this.rules = rules;
        this.lookups = lookups;
        this.reported = reported;
        this.tolerance = tolerance;
        this.cancellation = cancellation;
    }

    /**
     * The problems that are ignored.
     *
     * @param ignores whether to ignore a problem of a node
     * @param phases whether a node may have no phase
     * @param os whether a reference may wait for a value from an OS layer
     */
    record Tolerance(Predicate<Problem> ignores, boolean phases, boolean os) {

        static final Tolerance NONE = new Tolerance(problem -> false, false, false);

        static final Tolerance UNKNOWN_FACTS =
                new Tolerance(problem -> problem.code() == ProblemCode.LOOKUP_UNKNOWN, false, false);

        /** Ignores unknown facts and references that need an OS layer, so that a workspace can be checked without facts. */
        static final Tolerance WAITING_REFERENCES = new Tolerance(UNKNOWN_FACTS.ignores, false, true);

        /** Ignores lookups without a result, because the value may be in an OS layer. */
        static final Tolerance UNKNOWN_OS = new Tolerance(
                problem -> problem.code() == ProblemCode.LOOKUP_EMPTY || problem.code() == ProblemCode.LOOKUP_UNKNOWN,
                true,
                true);

        /** Ignores problems with data outside {@code part}, except those without a path, which may concern all data. */
        static Tolerance outside(KeyPath part) {
            return new Tolerance(
                    problem -> {
                        KeyPath path = problem.path();
                        return path != null && !path.isPrefixOf(part) && !part.isPrefixOf(path);
                    },
                    true,
                    false);
        }

        /** Ignores the problems that this tolerance or {@code other} ignores. */
        Tolerance and(Tolerance other) {
            return new Tolerance(
                    problem -> ignores.test(problem) || other.ignores.test(problem),
                    phases || other.phases,
                    os || other.os);
        }
    }

    private record Resolved(@Nullable ResolvedNode node, List<Problem> problems) {}

    /**
     * Resolves nodes, and sorts them by phase, then by name.
     *
     * @param where must be true for the selected nodes; null for all
     */
    Map<PhaseDefinition, List<ResolvedNode>> resolve(List<LoadedNode> states, @Nullable Predicate<? super Node> where) {
        Map<PhaseDefinition, List<ResolvedNode>> phases = new LinkedHashMap<>();
        rules.forEach(phase -> phases.put(phase, new ArrayList<>()));
        for (Resolved resolved : Selection.parallel(workers, states, this::one)) {
            reported.addAll(resolved.problems());
            ResolvedNode found = resolved.node();
            if (found != null) {
                @Nullable PhaseDefinition phase;
                try {
                    phase = Phases.of(found, rules).orElse(standIn(found));
                } catch (SuilException e) { // a condition cannot be evaluated
                    reported.addAll(e.problems());
                    continue;
                }
                ResolvedNode node = phase == null ? found : found.in(phase.name());
                if (where != null && !(tolerance.phases() && node.provisional()) && !where.test(node)) {
                    continue;
                }
                if (phase == null) {
                    reportWithoutPhase(node);
                } else {
                    phases.computeIfAbsent(phase, p -> new ArrayList<>()).add(node);
                }
            }
        }
        return phases;
    }

    /** Resolves the nodes, and returns those without problems, phase by phase. */
    List<ResolvedNode> all(List<LoadedNode> states) {
        return resolve(states, null).values().stream().flatMap(List::stream).toList();
    }

    private Resolved one(LoadedNode state) {
        cancellation.check();
        List<Problem> before = state.problems();
        Problems problems = new Problems();
        ResolvedNode node = node(state, problems);
        List<Problem> all = Stream.concat(before.stream(), problems.list().stream())
                .filter(problem -> !tolerance.ignores().test(problem))
                .filter(problem -> !(tolerance.os() && state.waitsForOs(problem)))
                .toList();
        return new Resolved(all.isEmpty() ? node : null, all);
    }

    private ResolvedNode node(LoadedNode state, Problems problems) {
        Entries<Written> merged = state.data();
        Expansion expansion = new Expansion(lookups, state.name(), problems);
        Mapping deployment = deployment(state, expansion, problems);
        ArrayEntries.Builder<Value> config = new ArrayEntries.Builder<>();
        for (NodeModule of : state.modules()) {
            String module = of.name();
            int position = merged.indexOf(module);
            config.add(
                    module,
                    position < 0 ? Origin.file("") : merged.keyOrigin(position),
                    jumpHosts.forwarding(
                            state.name(),
                            module,
                            configuration(
                                    module, position < 0 ? null : merged.value(position), state, expansion, problems)));
        }
        Entries<Value> configs = config.build();
        return new ResolvedNode(
                state.name(),
                state.role(),
                "",
                state.labels(),
                Optional.ofNullable(state.os()),
                state.modules(),
                deployment,
                new Mapping(configs, Origin.file("")),
                data(merged, configs),
                expansion.found(),
                state.environments(),
                state.factsFolder(),
                null);
    }

    private static Mapping deployment(LoadedNode state, Expansion expansion, Problems problems) {
        Written merged = state.data().get(DEPLOYMENT);
        if (merged == null || merged instanceof Scalar scalar && scalar.isNull()) {
            return new Mapping(Entries.empty(), Origin.file(CommonFile.FILE));
        }
        Value expanded = expansion.expand(merged, KeyPath.of(DEPLOYMENT));
        if (expanded instanceof Mapping mapping) {
            for (Problem problem : DeploymentReader.check(mapping)) {
                problems.add(problem.withNode(state.name()));
            }
            return DeploymentReader.typed(mapping);
        }
        problems.add(Problem.of(
                        ProblemCode.DEPLOYMENT_BAD_VALUE,
                        expanded.origin(),
                        Messages.text("Resolution.invalidDeployment", Kinds.one(expanded)))
                .withNode(state.name())
                .withPath(KeyPath.of(DEPLOYMENT))
                .withHint(Messages.text("Resolution.deploymentHint")));
        return new Mapping(Entries.empty(), expanded.origin());
    }

    private static Value configuration(
            String module, @Nullable Written merged, LoadedNode state, Expansion expansion, Problems problems) {
        if (merged == null || merged instanceof Scalar scalar && scalar.isNull()) {
            return new Mapping(Entries.empty(), merged == null ? Origin.file("") : merged.origin());
        }
        Value expanded = expansion.expand(merged, KeyPath.of(module));
        if (expanded instanceof Mapping) {
            return expanded;
        }
        problems.add(Problem.of(
                        ProblemCode.MODULE_CONFIG,
                        expanded.origin(),
                        Messages.text("Resolution.invalidConfiguration", Kinds.one(expanded)))
                .withNode(state.name())
                .withPath(KeyPath.of(module))
                .withHint(Messages.text("Resolution.configurationHint", module)));
        return new Mapping(Entries.empty(), expanded.origin());
    }

    /** All merged data. Lookups are expanded only in the configuration of the node's modules; others become null. */
    private static Mapping data(Entries<Written> merged, Entries<Value> configs) {
        ArrayEntries.Builder<Value> data = new ArrayEntries.Builder<>(merged.size());
        for (int i = 0; i < merged.size(); i++) {
            String key = merged.key(i);
            if (!key.equals(DEPLOYMENT)) {
                Value own = configs.get(key);
                data.add(key, merged.keyOrigin(i), own == null ? unexpanded(merged.value(i)) : own);
            }
        }
        return new Mapping(data.build(), Origin.file(""));
    }

    private static Value unexpanded(Written value) {
        if (value instanceof Value plain) {
            return plain;
        } else if (value instanceof LookupMarker) {
            return new Scalar(Scalar.Type.NULL, "", value.origin());
        }
        Entries<? extends Written> entries = Contents.entries(value);
        if (entries != null) {
            return Contents.changed(entries, value.origin(), (key, inner) -> unexpanded(inner));
        }
        return new Sequence(
                Contents.items(value).stream().map(Resolution::unexpanded).toList(), value.origin());
    }

    /** The placeholder for a phase that is not known yet; null if an unknown phase must be reported. */
    private @Nullable PhaseDefinition standIn(ResolvedNode node) {
        return (tolerance.phases() || node.lookups().stream().anyMatch(NodeLookup::isIncomplete)) && !rules.isEmpty()
                ? rules.get(0)
                : null;
    }

    private void reportWithoutPhase(ResolvedNode node) {
        Origin place =
                rules.isEmpty() ? Origin.file(CommonFile.FILE) : rules.get(0).origin();
        reported.addAll(List.of(Problem.of(ProblemCode.PHASE_NONE, place, Messages.text("Resolution.noPhase"))
                .withNode(node.name())
                .withPath(KeyPath.of("phases"))
                .withHint(Messages.text("Resolution.noPhaseHint"))));
    }
}
