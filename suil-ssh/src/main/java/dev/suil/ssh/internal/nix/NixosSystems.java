package dev.suil.ssh.internal.nix;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OpenWorkspace;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.declare.Declarer;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.moduletest.TestResult;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.resolve.LayeredWorkspace;
import dev.suil.internal.support.problem.ProblemCollector;
import dev.suil.internal.support.problem.TerminalSanitizer;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.HostFacts;
import dev.suil.internal.types.nixos.NixosResource;
import dev.suil.internal.types.nixos.NixosType;
import dev.suil.internal.workspace.DeploymentReader;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.problem.Problem;
import dev.suil.resource.NodeContext;
import dev.suil.ssh.internal.engine.fleet.Fleet;
import dev.suil.ssh.internal.engine.fleet.RunInputs;
import dev.suil.ssh.internal.nix.NixEvaluation.Evaluated;
import dev.suil.ssh.internal.nix.NixProgram.NixException;
import dev.suil.ssh.internal.records.FactsFolder;
import dev.suil.ssh.internal.settings.RunSetup;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The NixOS systems that the nodes of a run declare. Nix evaluates and builds them on this machine. */
final class NixosSystems {

    /**
     * A placeholder OS for a node that was never reached. Its system is evaluated too, so that all errors are reported
     * together.
     */
    private static final OsFacts UNKNOWN = new OsFacts("unknown", "unknown", null, null, null);

    private record Wanted(Node node, String module, Origin place, NixosResource resource) {}

    private final List<Wanted> wanted = new ArrayList<>();
    private final Consumer<String> progress;

    /** Problems that prevent modules from declaring their NixOS system. A run detects these in its own checks. */
    private final ProblemCollector undeclared = new ProblemCollector();

    NixosSystems(Directory directory, Declarer declarer, FactsFolder facts, Consumer<String> progress) {
        this.progress = progress;
        for (Node node : directory.nodes()) {
            if (declarer.touched(node).stream()
                            .anyMatch(module ->
                                    hasSystem(module) || module.usedTypes().isEmpty())
                    && DeploymentReader.hasHost(node)) {
                find(node, declarer.assuming(facts.named(node.name())), facts);
            }
        }
    }

    private void find(Node node, Declarer declarer, FactsFolder facts) {
        OsFacts os = node.os().orElse(UNKNOWN);
        NodeContext context = HostFacts.context(node, os, facts.host(node.name()));
        List<Problem> problems = new ArrayList<>();
        List<Desired> declared = declarer.reporting(problems::addAll).declare(node, context, null, false);
        List<String> names = declared.stream().map(Desired::module).toList();
        if (declarer.touched(node).stream().anyMatch(module -> hasSystem(module) && !names.contains(module.name()))) {
            undeclared.addAll(problems);
        }
        for (Desired module : declared) {
            for (Desired.Item item : module.resources()) {
                if (module.touched() && item.declared().resource() instanceof NixosResource resource) {
                    Origin place = Objects.requireNonNullElse(item.declared().place(), Origin.file(module.module()));
                    wanted.add(new Wanted(node, module.module(), place, resource));
                    return;
                }
            }
        }
    }

    private static boolean hasSystem(LoadedModule module) {
        return module.usedTypes().contains(NixosType.class);
    }

    boolean isEmpty() {
        return wanted.isEmpty();
    }

    /**
     * Evaluates and builds all systems, and returns them by node. Also builds the tests of the workspace's plan.
     *
     * @param whole all nodes in the workspace
     * @throws SuilException with the problems of all nodes
     */
    Map<String, NixosResource> build(NixProgram nix, LayeredWorkspace workspace, Directory whole, RunSetup settings) {
        NixPlan plan = NixPlan.of(workspace, nix).orElse(null);
        Map<Wanted, Evaluated> evaluated = evaluate(
                new NixEvaluation(nix, whole, plan),
                settings.nixWorkers(),
                node -> settings.nixTests() && plan != null && plan.host(node).isPresent());
        Set<String> derivations = tests(evaluated);
        if (!derivations.isEmpty()) {
            progress.accept(Messages.text("NixosSystems.testing", derivations.size()));
        }
        evaluated.values().forEach(system -> derivations.add(system.derivation()));
        NixBuild build = new NixBuild(nix);
        Map<String, List<String>> failed = build.build(derivations, progress);
        Map<String, NixosResource> built = new HashMap<>();
        List<Problem> problems = new ArrayList<>();
        evaluated.forEach((one, system) -> {
            List<String> errors = failed.getOrDefault(system.derivation(), List.of());
            errors.forEach(error -> problems.add(notBuilt(one, error)));
            system.tests()
                    .forEach((name, test) -> failed.getOrDefault(test, List.of()).stream()
                            .filter(error -> !errors.contains(error))
                            .forEach(error -> problems.add(notPassed(one, name, error))));
            try {
                if (errors.isEmpty()) {
                    built.put(
                            one.node().name(),
                            one.resource().built(build.system(system.path()), settings.handlersLater()));
                }
            } catch (NixException e) {
                problems.add(notBuilt(one, e.errors()));
            }
        });
        NixProblems.refuse(problems);
        return built;
    }

    /** The derivations of all tests. */
    private static Set<String> tests(Map<Wanted, Evaluated> evaluated) {
        Set<String> tests = new TreeSet<>();
        evaluated.values().forEach(system -> tests.addAll(system.tests().values()));
        return tests;
    }

    private static Problem notBuilt(Wanted one, String error) {
        return NixProblems.ofBuild(one.place(), error, cause -> Messages.text("NixosSystems.buildFailed", cause))
                .withNode(one.node().name());
    }

    private static Problem notPassed(Wanted one, String test, String error) {
        Problem problem =
                NixProblems.ofBuild(one.place(), error, cause -> Messages.text("NixosSystems.testFailed", test, cause));
        return NixProblems.plus(problem.withNode(one.node().name()), Messages.text("NixosSystems.testFailedHint"));
    }

    /**
     * Builds the tests for the run's NixOS systems without connecting to any host.
     *
     * @param modules the modules to test
     * @param workers how many nodes to evaluate at once; 0 for the default
     * @throws SuilException if a system or a test cannot be evaluated
     */
    static List<TestResult> test(
            OpenWorkspace workspace, Run run, Set<String> modules, int workers, Consumer<String> progress) {
        RunInputs inputs = RunInputs.of(workspace);
        Directory directory =
                WorkspaceFacade.layered(workspace).resolveForReading(run.scope(Run.Scope.WORKSPACE), KeyPath.ROOT);
        Set<String> code = new LinkedHashSet<>(modules);
        directory
                .nodes()
                .forEach(node -> NodeModule.of(node).stream()
                        .filter(module -> modules.contains(module.name()))
                        .forEach(module -> code.add(module.code())));
        Map<String, LoadedModule> loaded = inputs.loadingFor(directory.run()).loadCorrect(code);
        if (!WorkspaceFacade.layered(workspace).nodeNames().isEmpty()
                && loaded.values().stream().anyMatch(NixosSystems::hasSystem)) {
            SuilException.throwIfAny(directory.problems());
        }
        NixosSystems systems = new NixosSystems(
                directory, new Declarer(loaded, modules), new FactsFolder(workspace.state()), progress);
        SuilException.throwIfAny(systems.undeclared.list());
        if (systems.isEmpty()) {
            return List.of();
        }
        try (NixProgram nix = new NixProgram(() -> false, ChildEnvironment.of(workspace.root(), run))) {
            NixPlan plan = NixPlan.of(WorkspaceFacade.layered(workspace), nix).orElse(null);
            Map<Wanted, Evaluated> evaluated =
                    systems.evaluate(new NixEvaluation(nix, inputs.whole(run, Map.of()), plan), workers, node -> true);
            Map<String, List<String>> failed = new NixBuild(nix).build(tests(evaluated), progress);
            List<TestResult> results = new ArrayList<>();
            evaluated.forEach((one, system) -> system.tests()
                    .forEach((name, test) -> results.add(new TestResult(
                            one.module(),
                            one.node().name() + ": " + name,
                            one.place(),
                            failed.getOrDefault(test, List.of()).stream()
                                    .map(TerminalSanitizer::of)
                                    .toList(),
                            null))));
            return results;
        }
    }

    /** @param tested whether to evaluate the tests of a node too */
    private Map<Wanted, Evaluated> evaluate(NixEvaluation evaluation, int workers, Predicate<String> tested) {
        Map<Wanted, Evaluated> evaluated = new ConcurrentSkipListMap<>(
                Comparator.comparing((Wanted one) -> one.node().name()));
        Map<String, Problem> problems = new ConcurrentSkipListMap<>();
        Fleet.each(wanted, NixEvaluation.workers(workers), one -> {
            String node = one.node().name();
            progress.accept(Messages.text("NixosSystems.evaluating", node));
            try {
                evaluated.put(one, evaluation.system(node, one.resource(), tested.test(node)));
            } catch (NixException e) {
                Problem problem =
                        NixProblems.ofEvaluation(one.place(), e.errors()).withNode(node);
                problems.put(
                        node,
                        one.node().provisional()
                                ? NixProblems.plus(problem, Messages.text("NixosSystems.unknownOs"))
                                : problem);
            }
            return true;
        });
        warnOfImpurity(evaluated);
        NixProblems.refuse(problems.values());
        return evaluated;
    }

    /** Gives one warning for each resource and cause. */
    private void warnOfImpurity(Map<Wanted, Evaluated> evaluated) {
        Map<List<String>, List<String>> nodes = new LinkedHashMap<>();
        evaluated.forEach((one, system) -> {
            if (system.impurity() != null) {
                nodes.computeIfAbsent(List.of(one.place().toString(), system.impurity()), same -> new ArrayList<>())
                        .add(one.node().name());
            }
        });
        nodes.forEach((cause, names) -> progress.accept(
                Messages.text("NixosSystems.impure", cause.get(0), cause.get(1), NixProblems.first(names))));
    }
}
