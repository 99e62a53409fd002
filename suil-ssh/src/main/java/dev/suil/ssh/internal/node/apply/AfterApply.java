package dev.suil.ssh.internal.node.apply;

import dev.suil.internal.state.prune.ChangeStatus;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.plan.ModulePlan;
import dev.suil.plan.NodePlan;
import dev.suil.plan.PlannedResource;
import dev.suil.plan.Titles;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.NodeRecord;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.internal.node.NodeFailure;
import dev.suil.ssh.internal.node.NodeSession;
import dev.suil.ssh.internal.node.journal.Journal;
import dev.suil.ssh.internal.node.journal.JournalEntry;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Sorts what differs after a round of an apply: new work, and resources that have had their turn. */
final class AfterApply {
    private final NodePlan left;
    private final Set<ResourceId> givenUp;
    private final List<NodeRecord.Remaining> remaining = new ArrayList<>();
    private final List<String> texts = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private final List<ResourceId> changedBack = new ArrayList<>();

    /** The optional resources that differ again. */
    private final Set<ResourceId> passed = new LinkedHashSet<>();

    private String hint = Messages.text("NodeApply.stillDiffersHint");

    /** @param left the plan from the facts that were read again */
    AfterApply(NodePlan left, Journal journal) {
        this.left = left;
        this.givenUp = journal.with(ChangeStatus.FAILED);
        Set<ResourceId> tried = journal.entries()
                .filter(entry -> entry.isDone()
                        || givenUp.contains(entry.id())
                        || entry.round() > 0 && !entry.resource().undecided())
                .filter(entry -> !mayHaveNewEntries(entry, journal))
                .map(JournalEntry::id)
                .collect(Collectors.toSet());
        for (ModulePlan module : left.modules()) {
            for (PlannedResource resource : module.resources()) {
                if (!resource.undecided()) {
                    add(module.module(), resource, tried.contains(resource.id()));
                }
            }
        }
    }

    /** A directory with {@code recurse} gets another turn for what a later change of its round may have put into it. */
    private static boolean mayHaveNewEntries(JournalEntry entry, Journal journal) {
        return entry.isDone()
                && entry.round() == 0
                && DirectoryResource.recursive(entry.resource().declared().resource())
                        .isPresent()
                && (!journal.handlers().isEmpty()
                        || journal.entries().anyMatch(later -> later.isDone() && later.number() > entry.number()));
    }

    private void add(String module, PlannedResource resource, boolean tried) {
        if (tried && resource.declared().optional()) {
            passed.add(resource.id());
            return;
        } else if (tried) {
            changedBack.add(resource.id());
        }
        List<String> differs = resource.changes().stream()
                .map(change -> change.change().what())
                .toList();
        remaining.add(new NodeRecord.Remaining(module, resource.id().toString(), differs));
        String text =
                Titles.beside(resource.id(), resource.declared().title()) + " (" + String.join(", ", differs) + ")";
        texts.add(text);
        failures.add(resource.place() == null ? text : Messages.text("AfterApply.at", text, resource.place()));
        if (tried && resource.id().type().equals("command")) {
            @Nullable Object creates = resource.declared().fields().get("creates");
            hint = creates == null
                    ? Messages.text("AfterApply.conditionHint")
                    : Messages.text("AfterApply.createsHint", creates);
        }
    }

    /** The resources that differ although they were changed. They fail the node. */
    List<ResourceId> changedBack() {
        return List.copyOf(changedBack);
    }

    List<NodeRecord.Remaining> remaining() {
        return List.copyOf(remaining);
    }

    ApplyFailure failure() {
        NodeFailure cause = new NodeFailure(
                FailureCode.CHECK_FAILED,
                Messages.text("NodeApply.stillDiffersAfterApply", String.join("; ", failures)),
                hint);
        return ApplyFailure.ofResources(cause, changedBack(), false, null);
    }

    void report(NodeSession session) {
        passed.stream()
                .filter(id -> !givenUp.contains(id))
                .forEach(id -> session.notice(
                        NoticeCode.OPTIONAL_FAILED, Messages.text("NodeApply.optionalStillDiffers", id)));
        texts.forEach(text -> session.notice(NoticeCode.NEWLY_NEEDED, Messages.text("NodeApply.newlyNeeded", text)));
    }

    /** The plan of the next round. */
    NodePlan next() {
        return left.without(passed);
    }
}
