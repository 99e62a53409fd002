package dev.suil.ssh.internal.released;

import dev.suil.Node;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.resolve.SkippedInput;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.support.text.Messages;
import dev.suil.plan.ModulePlan;
import dev.suil.plan.NodePlan;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.internal.node.NodeFailure;
import dev.suil.ssh.internal.node.RunContext;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Asks for a reviewed plan if files that an older release skipped can change a host that it applied last. It asks only
 * once, because the next apply stores the current format on the host.
 */
public final class NewlyReadFiles {

    /** The last format of the releases that skipped these files. */
    private static final int LAST_SKIPPING = 1;

    private static final int SHOWN = 10;

    private NewlyReadFiles() {}

    /**
     * @param format the format of the host's state
     * @throws NodeFailure if the run would apply such a change without a reviewed plan
     */
    public static void check(RunContext context, Node node, long format, NodePlan plan) throws NodeFailure {
        if (format < 0 || format > LAST_SKIPPING || plan.isEmpty()) {
            return;
        }
        WorkspaceData data = ResolvedRun.of(context.directory()).workspace();
        Set<String> changed = plan.modules().stream()
                .filter(module -> !module.isEmpty())
                .map(ModulePlan::module)
                .collect(Collectors.toSet());
        List<String> files = data == null ? List.of() : SkippedInput.of(data, node, changed);
        if (files.isEmpty() || context.settings().plan() != null) {
            return;
        }
        int more = files.size() - SHOWN;
        String message = Messages.text(
                "NewlyReadFiles.found",
                String.join(", ", files.subList(0, Math.min(SHOWN, files.size()))),
                more > 0 ? Messages.text("PlanReview.more", more) : "");
        if (context.applies()) {
            throw new NodeFailure(FailureCode.NEEDS_REVIEW, message, Messages.text("NewlyReadFiles.hint"));
        }
        context.listener()
                .on(new RunEvent.Notice(
                        node.name(), Messages.text("NewlyReadFiles.dryRun", message), NoticeCode.NEEDS_REVIEW));
    }
}
