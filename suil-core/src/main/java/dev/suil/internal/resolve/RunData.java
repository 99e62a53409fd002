package dev.suil.internal.resolve;

import dev.suil.Node;
import dev.suil.NodeView;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.data.Secret;
import dev.suil.data.Value;
import dev.suil.internal.resolve.Resolution.Tolerance;
import dev.suil.internal.resolve.lookup.Environments;
import dev.suil.internal.resolve.lookup.Lookups;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.support.problem.ProblemCollector;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.threads.Workers;
import dev.suil.internal.template.TemplateException;
import dev.suil.internal.template.Templates;
import dev.suil.internal.template.Text;
import dev.suil.internal.workspace.Layer;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.internal.workspace.phase.NodeVariables;
import dev.suil.internal.workspace.phase.PhaseCommand;
import dev.suil.internal.workspace.phase.PhaseDefinition;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The data from which the nodes of a run are resolved.
 *
 * @param rules the phases of the run
 * @param overrides the layers above all others
 * @param loaded the nodes that the run selects, by name
 * @param mistakes those that no comment accepts
 */
record RunData(
        WorkspaceData data,
        List<PhaseDefinition> rules,
        List<Layer> overrides,
        Map<String, LoadedNode> loaded,
        Lookups lookups,
        PhaseCommands commands,
        List<Mistake> mistakes) {

    RunData(WorkspaceData data, List<PhaseDefinition> rules, List<Layer> overrides, Selection.Nodes nodes) {
        this(
                data,
                rules,
                overrides,
                new LinkedHashMap<>(),
                nodes.lookups(),
                new PhaseCommands(data, rules, overrides),
                List.of());
        nodes.touched().forEach(node -> loaded.put(node.name(), node));
    }

    RunData with(List<Mistake> found) {
        return new RunData(data, rules, overrides, loaded, lookups, commands, found);
    }

    /** Reads {@code node} with its OS, and with {@code more} layers above all others. */
    LoadedNode load(Node node, List<Layer> more, @Nullable String job) {
        LoadedNode known = loaded.get(node.name());
        OsFacts os = node.os().orElse(null);
        if (known != null && more.isEmpty() && Objects.equals(known.os(), os)) {
            return known;
        }
        try (Cancellation cancellation = new Cancellation()) {
            List<Layer> all = Stream.concat(overrides.stream(), more.stream()).toList();
            return new NodeLoader(data, os == null ? Map.of() : Map.of(node.name(), os), all, cancellation, job)
                    .load(node.name());
        }
    }

    /** Resolves another version of a node of the run; empty if it has problems. */
    Optional<ResolvedNode> resolved(LoadedNode node) {
        try (Cancellation cancellation = new Cancellation()) {
            return new Resolution(
                            data,
                            rules,
                            lookups.with(node),
                            new ProblemCollector(),
                            Tolerance.WAITING_REFERENCES,
                            cancellation,
                            Workers.CALLER)
                    .all(List.of(node)).stream().findFirst();
        }
    }

    /**
     * Resolves one node again, now that its OS is known. Reuses the data of the other nodes.
     *
     * @throws SuilException if the node's data is invalid on {@code os}
     */
    Node probed(String name, OsFacts os, @Nullable String job) {
        try (Cancellation cancellation = new Cancellation()) {
            LoadedNode probed = new NodeLoader(data, Map.of(name, os), overrides, cancellation, job).load(name);
            ProblemCollector reported = new ProblemCollector();
            List<ResolvedNode> resolved = new Resolution(
                            data, rules, lookups.with(probed), reported, Tolerance.NONE, cancellation, Workers.CALLER)
                    .all(List.of(probed));
            SuilException.throwIfAny(reported.list());
            return resolved.get(0);
        }
    }

    /** All nodes of the workspace, as far as they can be resolved. */
    List<ResolvedNode> everyNode() {
        try (Cancellation cancellation = new Cancellation()) {
            ProblemCollector ignored = new ProblemCollector();
            Selection.Nodes all =
                    new Selection(data, new NodeLoader(data, Map.of(), overrides, cancellation), ignored).of(Run.all());
            return new Resolution(
                            data,
                            rules,
                            all.lookups(),
                            ignored,
                            Tolerance.outside(KeyPath.of("deployment")),
                            cancellation,
                            data.surroundings().workers())
                    .all(all.touched());
        }
    }

    /** Renders phase commands and finds their target nodes, including nodes outside the run. Thread-safe. */
    static final class PhaseCommands {

        private static final KeyPath PATH = KeyPath.of("phases");

        private final WorkspaceData data;
        private final List<PhaseDefinition> rules;
        private final List<Layer> overrides;
        private final Map<PhaseCommand, Prepared> prepared = new HashMap<>();

        /** The parts of a command that are the same for all nodes of a phase. */
        private record Prepared(List<Node> on, Text line) {}

        PhaseCommands(WorkspaceData data, List<PhaseDefinition> rules, List<Layer> overrides) {
            this.data = data;
            this.rules = rules;
            this.overrides = overrides;
        }

        /**
         * The command that {@code which} selects from the phase of {@code node}. Empty if there is none, or the node's
         * OS is unknown.
         *
         * @throws SuilException if the command selects no node, or cannot be rendered
         */
        Optional<NodeCommand> of(Node node, Function<PhaseDefinition, @Nullable PhaseCommand> which) {
            for (PhaseDefinition rule : rules) {
                @Nullable PhaseCommand command = rule.name().equals(node.phase()) ? which.apply(rule) : null;
                if (command != null) {
                    Prepared ready = prepared(command);
                    @Nullable OsFacts os = node.os().orElse(null);
                    return os == null
                            ? Optional.empty()
                            : Optional.of(new NodeCommand(
                                    render(command, ready.line(), node),
                                    inEnvironment(command, ready.on(), node),
                                    command.origin()));
                }
            }
            return Optional.empty();
        }

        private static List<Node> inEnvironment(PhaseCommand command, List<Node> selected, Node node) {
            Environments own = ResolvedNode.of(node).environments();
            List<Node> inside = selected.stream()
                    .filter(other -> own.overlap(ResolvedNode.of(other).environments()))
                    .toList();
            if (inside.isEmpty()) {
                throw bad(
                        command,
                        node,
                        Messages.text("RunData.noNodesInEnvironment", own),
                        Messages.text("RunData.environmentHint"));
            }
            return inside;
        }

        private synchronized Prepared prepared(PhaseCommand command) {
            @Nullable Prepared known = prepared.get(command);
            if (known == null) {
                try (Cancellation cancellation = new Cancellation()) {
                    Text line =
                            new Templates("data", name -> Optional.empty()).text(command.command(), command.origin());
                    known = new Prepared(find(command, cancellation), line);
                } catch (TemplateException e) {
                    throw bad(command, null, e.problem().message(), e.problem().hint());
                }
                prepared.put(command, known);
            }
            return known;
        }

        private static String render(PhaseCommand command, Text line, Node node) {
            try {
                String text = line.render(NodeVariables.of(node, line.names(), Secret::digest));
                if (text.equals(line.render(NodeVariables.of(node, line.names(), secret -> "x")))) {
                    return text;
                }
            } catch (TemplateException e) {
                throw bad(command, node, e.problem().message(), e.problem().hint());
            }
            throw bad(
                    command, node, Messages.text("RunData.exposedSecret"), Messages.text("RunData.exposedSecretHint"));
        }

        private static SuilException bad(
                PhaseCommand command, @Nullable Node node, String message, @Nullable String hint) {
            return new SuilException(List.of(Problem.of(ProblemCode.PHASE_BAD, command.origin(), message)
                    .withPath(PATH)
                    .withNode(node == null ? null : node.name())
                    .withHint(hint)));
        }

        private List<Node> find(PhaseCommand command, Cancellation cancellation) {
            ProblemCollector reported = new ProblemCollector();
            // Report nodes that cannot be read, because the command may select them.
            NodeLoader loader = new NodeLoader(data, Map.of(), overrides, cancellation);
            Selection.Nodes all = new Selection(data, loader, reported).of(Run.all());
            List<Node> nodes = new ArrayList<>();
            for (LoadedNode state : all.touched()) {
                if (command.on().test(new View(state, all.lookups(), cancellation))) {
                    resolve(state, all.lookups(), reported, cancellation).ifPresent(nodes::add);
                }
            }
            SuilException.throwIfAny(reported.list());
            if (nodes.isEmpty()) {
                throw bad(command, null, Messages.text("RunData.noNodes"), Messages.text("RunData.noNodesHint"));
            }
            return nodes;
        }

        private Optional<ResolvedNode> resolve(
                LoadedNode state, Lookups lookups, ProblemCollector reported, Cancellation cancellation) {
            return new Resolution(
                            data,
                            rules,
                            lookups,
                            reported,
                            Resolution.Tolerance.UNKNOWN_OS,
                            cancellation,
                            Workers.CALLER)
                    .all(List.of(state)).stream().findFirst();
        }

        /** A node that is resolved only if a condition reads its data. */
        private final class View implements NodeView {
            private final LoadedNode state;
            private final Lookups lookups;
            private final Cancellation cancellation;

            View(LoadedNode state, Lookups lookups, Cancellation cancellation) {
                this.state = state;
                this.lookups = lookups;
                this.cancellation = cancellation;
            }

            @Override
            public String name() {
                return state.name();
            }

            @Override
            public String role() {
                return state.role();
            }

            @Override
            public Map<String, String> labels() {
                return state.labels();
            }

            @Override
            public Map<String, String> osValues() {
                @Nullable OsFacts os = state.os();
                return os == null ? Map.of() : os.asMap();
            }

            @Override
            public Collection<String> moduleNames() {
                return state.modules().stream().map(NodeModule::name).toList();
            }

            @Override
            public Optional<Value> get(KeyPath path) {
                return resolve(state, lookups, new ProblemCollector(), cancellation)
                        .flatMap(node -> node.get(path));
            }
        }
    }
}
