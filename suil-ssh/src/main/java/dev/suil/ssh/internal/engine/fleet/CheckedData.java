package dev.suil.ssh.internal.engine.fleet;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.OfflineHost;
import dev.suil.internal.module.declare.AppliedModules;
import dev.suil.internal.module.declare.Declarer;
import dev.suil.internal.plan.risk.Narrowed;
import dev.suil.internal.resolve.NodeCommand;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.secret.Identities;
import dev.suil.internal.secret.Secrets;
import dev.suil.internal.support.problem.ProblemCollector;
import dev.suil.internal.support.threads.Workers;
import dev.suil.internal.types.facts.HostFacts;
import dev.suil.internal.validate.RunChecks;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.NodeContext;
import dev.suil.ssh.internal.records.FactsFolder;
import dev.suil.ssh.internal.records.LastLookups;
import dev.suil.ssh.internal.settings.RunSetup;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Resolves the nodes of a run, and runs all checks that need no connection. */
final class CheckedData {

    private final Path state;
    private final Workers workers;
    private final RunInputs inputs;
    private final Run run;
    private final RunSetup settings;
    private final Identities identities;
    private final ChildEnvironment children;
    private final boolean factsOnly;
    private final Map<String, LoadedModule> modules = new ConcurrentHashMap<>();
    private final AppliedModules applied;
    private final Declarer declarer;
    private final ProblemCollector found = new ProblemCollector();

    CheckedData(
            RunInputs inputs,
            Run run,
            RunSetup settings,
            Identities identities,
            ChildEnvironment children,
            boolean factsOnly) {
        this.children = children;
        this.state = inputs.surroundings().state();
        this.workers = inputs.surroundings().workers();
        this.inputs = inputs.loadingFor(run);
        this.run = run;
        this.settings = settings;
        this.identities = identities;
        this.factsOnly = factsOnly;
        this.applied = new AppliedModules(run, settings.modules());
        Declarer strict = new Declarer(modules, applied);
        this.declarer = factsOnly ? strict.reporting(this::report) : strict;
    }

    Declarer declarer() {
        return declarer;
    }

    /** Returns the declarer after loading the modules of {@code node}, which need not be in the run. */
    synchronized Declarer declarer(Node node) {
        List<String> missing = NodeModule.of(node).stream()
                .map(NodeModule::code)
                .filter(code -> !modules.containsKey(code))
                .toList();
        if (!missing.isEmpty()) {
            modules.putAll(inputs.load(missing));
        }
        return declarer;
    }

    /**
     * Resolves and checks the run's nodes.
     *
     * @param resolved gets the nodes of an apply before their modules are loaded
     * @throws SuilException if the data is invalid; it lists all errors
     */
    Directory beforeConnecting(Consumer<Directory> resolved) {
        Directory directory = factsOnly ? forFacts() : forApply(resolved);
        if (!factsOnly && !settings.dryRun()) {
            inputs.secure();
        }
        return directory;
    }

    /**
     * Resolves the same nodes again, using the OS facts just read from their hosts.
     *
     * @throws SuilException if the data is invalid
     */
    Directory with(Preparation probed, Directory before) {
        Directory known = resolve(touching(before), probed.os());
        Set<String> missing = modules(known);
        missing.removeAll(modules.keySet());
        modules.putAll(inputs.load(missing));
        check(known, probed.hosts());
        return inParallel(RunChecks.forApply(known, declarer));
    }

    /**
     * Pins the nodes selected by a shard or phase. A node stays in this run even if its OS moves it to another phase,
     * because another process might not pick it up.
     */
    Run touching(Directory first) {
        return (run.shard() == null && run.phase() == null) || first.nodes().isEmpty()
                ? run
                : run.shard(null)
                        .phase(null)
                        .only(first.nodes().stream().map(Node::name).toList());
    }

    private Directory forApply(Consumer<Directory> resolved) {
        Directory directory;
        try {
            directory = resolve(run, Map.of());
            RunChecks.refuseSlips(directory);
            resolved.accept(directory);
            SuilException.throwIfAny(inputs.check(directory));
            modules.putAll(inputs.load(modules(directory)));
            check(directory, Map.of());
        } catch (SuilException e) {
            throw together(e);
        }
        SuilException.throwIfAny(new Narrowed(directory, declarer).problems(() -> new LastLookups(state)::of));
        return inParallel(RunChecks.forApply(directory, declarer));
    }

    /** Collects all errors. {@code found} contains only those from the first step that failed. */
    private SuilException together(SuilException found) {
        if (isOnlySelection(found.problems())) {
            return found;
        }
        ProblemCollector all = new ProblemCollector();
        all.addAll(found.problems());
        all.addAll(inputs.problems(run).stream()
                .filter(problem -> problem.code() != ProblemCode.LOOKUP_EMPTY) // an OS layer may supply the value
                .toList());
        return new SuilException(all.list());
    }

    private static boolean isOnlySelection(List<Problem> problems) {
        return problems.stream().allMatch(problem -> problem.code() == ProblemCode.SELECTOR_NOTHING);
    }

    /** Resolves a facts-only run. Data errors are reported in the result but do not stop facts from being read. */
    private Directory forFacts() {
        Directory directory = inputs.reachable(run);
        report(inputs.problems(run));
        if (directory.nodes().isEmpty() || isOnlySelection(found())) {
            SuilException.throwIfAny(found());
        }
        modules.putAll(inputs.loadCorrect(modules(directory)));
        check(directory, Map.of());
        return inParallel(RunChecks.forReading(directory, declarer::touched));
    }

    /** Adds errors that do not stop the run. They are part of its result. */
    void report(List<Problem> problems) {
        synchronized (found) {
            found.addAll(problems);
        }
    }

    List<Problem> found() {
        synchronized (found) {
            return found.list();
        }
    }

    private Directory inParallel(Directory directory) {
        return settings.parallel() > 0 ? ResolvedRun.of(directory).inParallel(settings.parallel()) : directory;
    }

    /**
     * Resolves the run. While a node's OS is unknown, lookups and references may find nothing, because the OS layer may supply the
     * value.
     */
    private Directory resolve(Run run, Map<String, OsFacts> probed) {
        try {
            return inputs.resolve(run, probed);
        } catch (SuilException e) {
            if (e.problems().stream()
                    .map(Problem::code)
                    .anyMatch(code -> code != ProblemCode.LOOKUP_EMPTY && code != ProblemCode.REF_MISSING)) {
                throw e;
            }
            Directory provisional = inputs.provisional(run, probed);
            if (provisional.nodes().stream().noneMatch(Node::provisional)
                    && !Narrowed.onlyPreparedLookups(
                            e, inputs.loadCorrect(modules(provisional)).values())) {
                throw e;
            }
            return provisional;
        }
    }

    /** Runs all checks that need no connection, across all nodes. */
    private void check(Directory directory, Map<String, Map<String, Object>> hosts) {
        directory.nodes().forEach(applied::addRequired);
        FactsFolder facts = new FactsFolder(state);
        ProblemCollector problems = new ProblemCollector();
        problems.addAll(inputs.problems(settings, directory));
        List<Secrets.Use> uses = new ArrayList<>();
        for (Node node : directory.nodes()) {
            uses.addAll(ConnectionSecrets.of(inputs.deployment(node)));
            if (!factsOnly) {
                uses.addAll(declarer.secrets(node));
            }
        }
        children.hide(uses.stream().map(Secrets.Use::secret));
        problems.addAll(Secrets.check(uses, identities, workers));
        if (!factsOnly) {
            workers.map(directory.nodes(), node -> problems(node, facts, hosts)).forEach(problems::addAll);
            problems.addAll(commandProblems(directory));
        }
        SuilException.throwIfAny(problems.list());
    }

    /** Checks the commands that run before and after a node is changed, and the credentials of their hosts. */
    private List<Problem> commandProblems(Directory directory) {
        List<Problem> problems = new ArrayList<>();
        Map<String, Node> on = new TreeMap<>();
        ResolvedRun resolved = ResolvedRun.of(directory);
        for (Node node : directory.nodes()) {
            for (Function<Node, Optional<NodeCommand>> which :
                    List.<Function<Node, Optional<NodeCommand>>>of(resolved::before, resolved::after)) {
                try {
                    which.apply(node).ifPresent(command -> command.on().forEach(host -> on.put(host.name(), host)));
                } catch (SuilException e) {
                    problems.addAll(e.problems());
                }
            }
        }
        problems.addAll(Secrets.check(
                on.values().stream()
                        .flatMap(node -> ConnectionSecrets.of(inputs.deployment(node)).stream())
                        .toList(),
                identities,
                workers));
        return problems;
    }

    private List<Problem> problems(Node node, FactsFolder facts, Map<String, Map<String, Object>> hosts) {
        @Nullable OsFacts os = node.os().orElse(null);
        if (os == null) {
            return List.of();
        }
        Map<String, Object> known = hosts.getOrDefault(node.name(), facts.host(node.name()));
        NodeContext host = HostFacts.context(node, os, known);
        List<Problem> found = problems(node, host);
        // The example values let the run prepare its read. An error that they cause is not the user's.
        return found.isEmpty() || !known.isEmpty()
                ? found
                : found.stream()
                        .filter(problems(node, OfflineHost.unknown(host))::contains)
                        .toList();
    }

    private List<Problem> problems(Node node, NodeContext host) {
        try {
            declarer.declare(node, host, null, false);
            return List.of();
        } catch (SuilException e) {
            return e.problems();
        }
    }

    static Set<String> modules(Directory directory) {
        Set<String> names = new LinkedHashSet<>();
        directory.nodes().forEach(node -> NodeModule.of(node).forEach(module -> names.add(module.code())));
        return names;
    }
}
