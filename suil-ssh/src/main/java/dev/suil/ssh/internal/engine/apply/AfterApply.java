package dev.suil.ssh.internal.engine.apply;

import dev.suil.internal.state.ledger.ChangeStatus;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.resource.Facts;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.NodeSession;
import dev.suil.ssh.internal.engine.consent.LaterSteps;
import dev.suil.ssh.internal.engine.journal.Journal;
import dev.suil.ssh.internal.engine.journal.JournalEntry;
import dev.suil.ssh.internal.stored.StoredRecord;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Sorts what differs after a round of an apply: new work, resources that have had their turn, and those that cannot be read. */
final class AfterApply {
    private final NodeWork left;
    private final Set<ResourceId> givenUp;
    private final List<StoredRecord.Remaining> remaining = new ArrayList<>();
    private final List<String> unread = new ArrayList<>();
    private final List<String> notices = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private final List<ResourceId> changedBack = new ArrayList<>();

    /** The optional resources that differ again, or cannot be read. */
    private final Set<ResourceId> passed = new LinkedHashSet<>();

    private String hint = Messages.text("NodeApply.stillDiffersHint");

    /** @param left the plan from the facts that were read again */
    AfterApply(NodeWork left, Facts facts, Journal journal) {
        this.left = left;
        this.givenUp = journal.with(ChangeStatus.FAILED);
        Set<ResourceId> tried = journal.entries()
                .filter(entry -> entry.isDone()
                        || givenUp.contains(entry.id())
                        || entry.round() > 0 && !entry.resource().undecided())
                .filter(entry -> !mayHaveNewEntries(entry, journal))
                .map(JournalEntry::id)
                .collect(Collectors.toSet());
        for (ModuleWork module : left.modules()) {
            for (PlannedResource resource : module.resources()) {
                if (!Unread.of(resource, facts).isEmpty()) {
                    addUnread(resource, Unread.text(resource, facts));
                } else if (!resource.undecided()) {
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

    private void addUnread(PlannedResource resource, String text) {
        if (resource.declared().optional()) {
            passed.add(resource.id());
            notices.add(Messages.text("Applier.optionalFailed", text));
        } else {
            unread.add(text);
        }
    }

    private void add(String module, PlannedResource resource, boolean tried) {
        if (tried && resource.declared().optional()) {
            passed.add(resource.id());
            if (!givenUp.contains(resource.id())) {
                notices.add(Messages.text("NodeApply.optionalStillDiffers", resource.id()));
            }
            return;
        } else if (tried) {
            changedBack.add(resource.id());
        }
        remaining.add(new StoredRecord.Remaining(module, resource.id().toString(), LaterSteps.differences(resource)));
        String text = LaterSteps.described(resource);
        failures.add(resource.place() == null ? text : Messages.text("AfterApply.at", text, resource.place()));
        if (tried && resource.id().type().equals("command")) {
            @Nullable Object creates = resource.declared().fields().get("creates");
            Set<String> fields = resource.declared().fields().keySet();
            boolean lacksVariables =
                    fields.contains("environment") && (fields.contains("unless") || fields.contains("only_if"));
            hint = creates == null
                    ? lacksVariables
                            ? Messages.text("AfterApply.environmentHint")
                            : Messages.text("AfterApply.conditionHint")
                    : Messages.text("AfterApply.createsHint", creates);
        }
    }

    /** The resources that differ although they were changed. They fail the node. */
    List<ResourceId> changedBack() {
        return List.copyOf(changedBack);
    }

    List<StoredRecord.Remaining> remaining() {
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
        notices.forEach(text -> session.notice(NoticeCode.OPTIONAL_FAILED, text));
    }

    /** Why the result is not known. No change is to blame for that, and no work follows from it. */
    Optional<NodeFailure> unreadable() {
        return unread.isEmpty()
                ? Optional.empty()
                : Optional.of(new NodeFailure(
                        FailureCode.UNREADABLE, String.join("\n", unread), Messages.text("Unread.hint")));
    }

    /** The plan of the next round. */
    NodeWork next() {
        return left.without(passed);
    }
}
