package dev.suil.ssh.internal.nix;

import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.data.Scalar;
import dev.suil.internal.moduletest.TestResult;
import dev.suil.internal.open.WorkspaceFacade;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * What Nix says about a run, without connecting to any host. Throws a {@link SuilException} if an evaluation fails.
 *
 * @param workers how many nodes to evaluate at once; 0 for the default
 */
public record NixRun(OpenWorkspace workspace, Run run, int workers) {

    /** The file of the plan that orders the run; empty if there is none, or the run has phases of its own. */
    public Optional<String> plan() {
        return Optional.ofNullable(
                        WorkspaceFacade.layered(workspace).data().common().nixPlan())
                .filter(file -> run.phases().isEmpty())
                .map(Scalar::text);
    }

    /** The workspace with the plan's phases for the nodes of the run. Without a plan, starts no process. */
    public OpenWorkspace inOrder() {
        return plan().isEmpty() ? workspace : NixPhases.ordered(workspace, run, workers);
    }

    /** Like {@link #inOrder}, but evaluates the plan only if its phases decide which nodes the run has. */
    public OpenWorkspace inAnyOrder() {
        return run.phase() == null && run.shard() == null ? workspace : inOrder();
    }

    /** Builds the tests for the NixOS systems of {@code modules}. */
    public List<TestResult> test(Set<String> modules, Consumer<String> progress) {
        return NixosSystems.test(workspace, run, modules, workers, progress);
    }
}
