package dev.suil.ssh.internal.nix;

import dev.suil.Node;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.internal.json.RunJson;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.resolve.LayeredWorkspace;
import dev.suil.internal.resolve.phase.AssignedPhases;
import dev.suil.internal.resolve.phase.Phases;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.DeploymentReader;
import dev.suil.internal.workspace.phase.PhaseDefinition;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.ssh.internal.engine.fleet.Fleet;
import dev.suil.ssh.internal.nix.NixProgram.NixException;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/** Asks the plan of a workspace for the phase of each node. That decides which nodes a run has, so it comes first. */
final class NixPhases {

    private final NixPlan plan;
    private final int workers;
    private final Map<String, Problem> problems = new ConcurrentSkipListMap<>();

    private NixPhases(NixPlan plan, int workers) {
        this.plan = plan;
        this.workers = NixEvaluation.workers(workers);
    }

    /**
     * Returns the workspace with the plan's phases for the nodes of {@code run}.
     *
     * @param workers how many nodes to evaluate at once; 0 for the default
     * @throws SuilException with the problems of all nodes
     */
    static OpenWorkspace ordered(OpenWorkspace workspace, Run run, int workers) {
        LayeredWorkspace layered = WorkspaceFacade.layered(workspace);
        try (NixProgram nix =
                new NixProgram(Thread.currentThread()::isInterrupted, ChildEnvironment.of(workspace.root(), run))) {
            NixPlan plan = NixPlan.of(layered, nix).orElseThrow();
            // The run itself reports invalid data. Some becomes valid once the OS is known, so keep such nodes.
            List<Node> nodes =
                    WorkspaceFacade.layered(workspace)
                            .resolveForReading(inAnyPhase(run), KeyPath.of("phases"))
                            .nodes()
                            .stream()
                            .filter(node -> DeploymentReader.hasHost(node)
                                    && plan.host(node.name()).isPresent())
                            .toList();
            return new WorkspaceFacade(layered.with(new NixPhases(plan, workers)
                    .assign(nodes, layered.data().common().phases())));
        }
    }

    /** Also leaves out the run's condition, which may read the phase. */
    private static Run inAnyPhase(Run run) {
        return RunJson.without(run, "phase", "shard");
    }

    private AssignedPhases assign(List<Node> nodes, List<PhaseDefinition> declared) {
        Map<String, Map<String, Boolean>> answers = new ConcurrentSkipListMap<>();
        each(nodes.stream().map(Node::name).toList(), node -> answers.put(node, plan.phases(node)));
        List<String> order = answers.values().stream()
                .findFirst()
                .map(phases -> List.copyOf(phases.keySet()))
                .orElse(List.of());
        Map<String, String> ofNode = new HashMap<>();
        answers.forEach((node, phases) -> {
            Optional<String> own = phases.keySet().stream().filter(phases::get).findFirst();
            if (own.isEmpty()) {
                report(node, ProblemCode.PHASE_NONE, Messages.text("NixPhases.noPhase"));
            } else if (!List.copyOf(phases.keySet()).equals(order)) {
                report(node, ProblemCode.PHASE_BAD, Messages.text("NixPhases.otherPhases"));
            } else {
                ofNode.put(node, own.get());
            }
        });
        if (!problems.isEmpty()) {
            each(List.copyOf(ofNode.keySet()), plan::check); // the run ends here, and no error may hide another
            NixProblems.refuse(problems.values());
        }
        return new AssignedPhases(order, Map.copyOf(ofNode), plan.place(), warnings(nodes, ofNode, declared, order));
    }

    private void report(String node, ProblemCode code, String message) {
        problems.put(
                node,
                Problem.of(code, plan.place(), message).withNode(node).withHint(Messages.text("NixPhases.phasesHint")));
    }

    private interface Evaluation {
        void of(String node) throws NixException;
    }

    private void each(List<String> nodes, Evaluation evaluation) {
        Fleet.each(nodes, workers, node -> {
            try {
                evaluation.of(node);
            } catch (NixException e) {
                problems.put(
                        node, NixProblems.ofEvaluation(plan.place(), e.errors()).withNode(node));
            }
            return true;
        });
    }

    private List<Problem> warnings(
            List<Node> nodes, Map<String, String> ofNode, List<PhaseDefinition> declared, List<String> order) {
        List<Problem> overruled = new ArrayList<>();
        for (Node node : nodes) {
            String assigned = ofNode.getOrDefault(node.name(), "");
            Phases.of(node, declared)
                    .filter(rule -> rule.when() != null && !rule.name().equals(assigned))
                    .ifPresent(rule -> overruled.add(Problem.of(
                                    ProblemCode.PHASE_BAD,
                                    rule.origin(),
                                    Messages.text("NixPhases.overruled", rule.name(), assigned))
                            .withNode(node.name())
                            .withHint(Messages.text("NixPhases.overruledHint"))));
        }
        List<Problem> warnings = new ArrayList<>(NixProblems.joined(overruled));
        for (PhaseDefinition rule : declared) {
            Suggest.nearest(rule.name(), order)
                    .filter(near -> !order.contains(rule.name())
                            && declared.stream().noneMatch(other -> other.name().equals(near)))
                    .ifPresent(near -> warnings.add(Problem.of(
                                    ProblemCode.PHASE_BAD,
                                    rule.origin(),
                                    Messages.text("NixPhases.notInPlan", rule.name()))
                            .withHint(Messages.text("Suggest.didYouMean", near))));
        }
        if (!plan.withoutNode().isEmpty()) {
            warnings.add(Problem.of(
                            ProblemCode.WORKSPACE_MISSING_FILE,
                            plan.place(),
                            Messages.text("NixPhases.withoutNode", NixProblems.first(plan.withoutNode())))
                    .withHint(Messages.text("NixPhases.withoutNodeHint")));
        }
        return List.copyOf(warnings);
    }
}
