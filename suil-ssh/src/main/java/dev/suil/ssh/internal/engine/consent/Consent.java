package dev.suil.ssh.internal.engine.consent;

import dev.suil.internal.plan.Remarks;
import dev.suil.internal.plan.node.NodePlanner;
import dev.suil.internal.plan.show.PlannedFolders;
import dev.suil.internal.plan.warn.NodeRisks;
import dev.suil.internal.step.FolderNames;
import dev.suil.internal.step.PlannedLeftover;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.folder.SyncChanges;
import dev.suil.internal.workspace.DeploymentReader;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.NodeSession;
import dev.suil.ssh.internal.engine.inspect.Inspection;
import dev.suil.ssh.internal.settings.RunSetup;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides what the removals and risks of a plan ask of the user: consent, a reviewed plan, or the fix of a likely mistake. */
public record Consent(NodeSession session, Inspection found, NodePlanner.Result planned) {

    private static final int SHOWN = 10;

    private NodeRisks risks() {
        return new NodeRisks(found.scope(), found.declared(), planned);
    }

    /** @throws NodeFailure if an apply lacks what its plan asks for. A dry run only says what that is */
    void check() throws NodeFailure {
        RunSetup settings = session.context().settings();
        if (settings.plan() != null) {
            return;
        }
        List<String> reopened = risks().behind().isPresent()
                ? planned.leftovers().endedAccess().unrecorded(planned.facts())
                : List.of();
        List<Message> returning = risks().returning();
        if (!returning.isEmpty()) {
            refuse(String.join("\n", returning), Messages.text("Consent.reopensHint", session.name()));
        } else if (!reopened.isEmpty()) {
            refuse(
                    Messages.text("Consent.reopens", String.join(", ", reopened)),
                    Messages.text("Consent.reopensHint", session.name()));
        }
        List<Message> suspectChanges = risks().suspectChanges();
        if (!suspectChanges.isEmpty()) {
            refuse(String.join("\n", suspectChanges), Messages.text("Consent.doubtedHint", session.name()));
        }
        List<String> risks = Remarks.needingReview(planned.desired(), planned.due(), planned.facts());
        if (!risks.isEmpty()) {
            refuse(String.join("\n", risks), Messages.text("Consent.riskHint", session.name()));
        }
        if (refuseAfterUpgrade()) {
            return; // the saved plan that it asks for agrees to the removals too
        }
        List<String> purges = planned.plan().resources().stream()
                .flatMap(step -> step.risks().stream())
                .filter(SyncChanges::needsConsent)
                .map(Message::toString)
                .toList();
        if (!purges.isEmpty() && !settings.prune()) {
            refuse(
                    String.join("\n", purges),
                    Messages.text("Consent.purgeHint", command("--prune", settings.pruneAnyway())));
        }
        boolean reviewed = DeploymentReader.isReviewed(found.node());
        List<String> removals = Stream.concat(
                        planned.leftovers().alwaysNeedingConsent().stream(),
                        reviewed ? planned.leftovers().needingConsent().stream() : Stream.empty())
                .distinct()
                .toList();
        if (!removals.isEmpty() && !settings.prune()) {
            String count = Messages.count(removals.size(), "thing");
            String hint = Messages.text("Consent.removes", count, command("--prune", settings.pruneAnyway()));
            if (session.context().applies()) {
                Map<String, String> counted = FolderNames.of(
                        removals, PlannedFolders.of(planned, found.probe().ledger()));
                List<String> names = removals.stream()
                        .map(name -> counted.getOrDefault(name, name))
                        .distinct()
                        .toList();
                String listed = String.join("\n  ", names);
                refuse(
                        reviewed ? Messages.text("Consent.needed", listed) : Messages.text("Consent.always", listed),
                        hint);
            }
            session.notice(NoticeCode.NEEDS_REVIEW, hint);
        }
    }

    /** Returns whether a dry run has found such changes. */
    private boolean refuseAfterUpgrade() throws NodeFailure {
        List<String> steps = risks().afterUpgrade().values().stream()
                .flatMap(List::stream)
                .map(ResourceId::toString)
                .distinct()
                .toList();
        if (steps.isEmpty()) {
            return false;
        }
        if (session.context().applies()) {
            String more = steps.size() > SHOWN ? "\n  " + Messages.text("Consent.more", steps.size() - SHOWN) : "";
            refuse(
                    Messages.text(
                            "Consent.upgraded",
                            String.join("\n  ", steps.subList(0, Math.min(SHOWN, steps.size()))),
                            more),
                    Messages.text("Consent.upgradedHint", session.name()));
        }
        session.notice(NoticeCode.NEEDS_REVIEW, Messages.text("Consent.upgradedDryRun"));
        return true;
    }

    private void refuse(String message, String hint) throws NodeFailure {
        if (session.context().applies()) {
            throw new NodeFailure(FailureCode.NEEDS_REVIEW, message, Messages.text("Consent.unchanged", hint));
        }
        session.notice(NoticeCode.NEEDS_REVIEW, Messages.text("Consent.dryRun", hint));
    }

    /**
     * Returns the result of a node whose stages have succeeded. A removal that waits is drift if removals are reviewed, or
     * if it would end access.
     *
     * @param asserted what the assertions and items of the modules have found wrong with the access to the host
     * @throws NodeFailure if an apply has left such access or a secret open, or a person out
     */
    public NodeResult withOpenAccess(NodeResult result, List<String> asserted) throws NodeFailure {
        List<String> overdue = planned.leftovers().overdue();
        List<String> faults =
                Stream.concat(planned.openSecrets().stream(), asserted.stream()).toList();
        if (!session.context().applies()) {
            faults.forEach(text -> session.notice(NoticeCode.NOT_IN_FORCE, Messages.text("Consent.willFail", text)));
            boolean waits = planned.plan().leftovers().stream().anyMatch(PlannedLeftover::waits);
            return !overdue.isEmpty() || !faults.isEmpty() || waits && DeploymentReader.isReviewed(found.node())
                    ? NodeResult.WOULD_CHANGE
                    : result;
        } else if (overdue.isEmpty() && faults.isEmpty()) {
            return result;
        } else if (overdue.isEmpty()) {
            throw new NodeFailure(
                    FailureCode.CHECK_FAILED, String.join("\n", faults), Messages.text("Consent.allElseDone"));
        }
        faults.forEach(text -> session.notice(NoticeCode.NOT_IN_FORCE, text));
        throw new NodeFailure(
                FailureCode.REMOVAL_WAITS,
                Messages.text("Consent.accessStays", String.join(", ", overdue)),
                Messages.text("Consent.accessStaysHint", command("", overdue)));
    }

    private String command(String option, List<String> anyway) {
        return Stream.concat(
                        Stream.of("suil apply --node", session.name(), "--confirm", option),
                        anyway.stream().map(name -> "--prune-anyway '" + name.replace("'", "'\\''") + "'"))
                .filter(word -> !word.isEmpty())
                .collect(Collectors.joining(" "));
    }
}
