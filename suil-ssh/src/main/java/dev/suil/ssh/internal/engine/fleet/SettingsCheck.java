package dev.suil.ssh.internal.engine.fleet;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OpenWorkspace;
import dev.suil.data.Origin;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.DeploymentReader;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.internal.settings.RunSetup;
import dev.suil.ssh.internal.stored.StoredPlan;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Finds the settings that do not fit the nodes of a run. */
public record SettingsCheck(RunSetup settings) {

    /**
     * Checks the settings against the nodes in a run. Reports modules that no node has, and how the run differs
     * from the reviewed plan. Modules are not checked while a node's OS is unknown, because the OS layers may add
     * modules.
     */
    public List<Problem> problems(Directory directory) {
        List<Problem> problems = new ArrayList<>();
        if ((settings.prune() || !settings.pruneAnyway().isEmpty())
                && (directory.run().job() != null || !directory.run().skipped().isEmpty())) {
            problems.add(Problem.of(ProblemCode.SELECTOR_NOTHING, null, Messages.text("RunSettings.partialPrune"))
                    .withHint(Messages.text("RunSettings.partialPruneHint")));
        }
        SavedPlan plan = settings.plan();
        if (plan != null) {
            problems.addAll(new PlanDifferences(StoredPlan.of(plan), settings, directory).problems());
        }
        directory.nodes().stream()
                .filter(node -> settings.prune() || !settings.pruneAnyway().isEmpty() || DeploymentReader.prunes(node))
                .filter(node ->
                        !node.provisional() && DeploymentReader.workspace(node).isEmpty())
                .findFirst()
                .ifPresent(node -> problems.add(Problem.of(
                                ProblemCode.DEPLOYMENT_BAD_VALUE,
                                Origin.file("data/common.yaml"),
                                Messages.text("RunSettings.noWorkspace"))
                        .withNode(node.name())
                        .withHint(Messages.text("RunSettings.noWorkspaceHint"))));
        if (directory.nodes().stream().noneMatch(Node::provisional)) {
            Set<String> known = new LinkedHashSet<>();
            directory.nodes().forEach(node -> known.addAll(node.moduleNames()));
            problems.addAll(unknownModules(known));
        }
        return problems;
    }

    /**
     * Like {@link #problems(Directory)}, but also finds misspelt modules while a node's OS is unknown: an OS can only
     * add modules that are in the workspace.
     */
    public List<Problem> problems(OpenWorkspace workspace, Directory directory) {
        List<Problem> problems = new ArrayList<>(problems(directory));
        if (!settings.modules().isEmpty() && directory.nodes().stream().anyMatch(Node::provisional)) {
            problems.addAll(unknownModules(WorkspaceFacade.layered(workspace).moduleNames()));
        }
        return problems;
    }

    private List<Problem> unknownModules(Set<String> known) {
        return settings.modules().stream()
                .filter(module -> !known.contains(module))
                .sorted()
                .map(module -> Problem.of(
                                ProblemCode.SELECTOR_NOTHING, null, Messages.text("RunSettings.moduleNotInRun", module))
                        .withHint(Suggest.hint(module, known)))
                .toList();
    }
}
