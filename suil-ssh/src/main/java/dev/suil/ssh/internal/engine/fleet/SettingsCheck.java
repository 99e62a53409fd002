package dev.suil.ssh.internal.engine.fleet;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OpenWorkspace;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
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
                && directory.run().job() != null) {
            problems.add(Problem.of(ProblemCode.SELECTOR_NOTHING, null, Messages.text("RunSettings.partialPrune"))
                    .withHint(Messages.text("RunSettings.partialPruneHint")));
        }
        SavedPlan plan = settings.plan();
        if (plan != null) {
            problems.addAll(new PlanDifferences(StoredPlan.of(plan), settings, directory).problems());
        }
        // A module that has left the nodes can still have leftovers.
        if (!settings.prune() && directory.nodes().stream().noneMatch(Node::provisional)) {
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
        if (!settings.modules().isEmpty()
                && (settings.prune() || directory.nodes().stream().anyMatch(Node::provisional))) {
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
