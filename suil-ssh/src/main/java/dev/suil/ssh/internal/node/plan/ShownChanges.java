package dev.suil.ssh.internal.node.plan;

import dev.suil.internal.declared.Desired;
import dev.suil.internal.plan.ContentDiff;
import dev.suil.internal.plan.PrivateDiff;
import dev.suil.internal.plan.StepSummaries;
import dev.suil.internal.plan.node.Disclosures;
import dev.suil.internal.plan.node.MaskedDiff;
import dev.suil.internal.plan.node.OldSecrets;
import dev.suil.internal.secret.PlainSecretMask;
import dev.suil.internal.state.prune.Ledger;
import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.ContentChange;
import dev.suil.internal.step.Disclosure;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlanRow;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.step.Step;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepSummary;
import dev.suil.internal.step.WholeContent;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.account.AuthorizedKeyResource;
import dev.suil.internal.types.base.BuiltInResource;
import dev.suil.internal.types.base.TextChange;
import dev.suil.plan.StepInfo;
import dev.suil.resource.Access;
import dev.suil.resource.Bytes;
import dev.suil.resource.Change;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.RunEvent.ShownChange;
import dev.suil.ssh.internal.node.RunContext;
import dev.suil.ssh.internal.node.SafeText;
import dev.suil.ssh.internal.text.ChangeMask;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the changes of one node's plan safe to show and to record. */
final class ShownChanges {

    /** The characters of diffs after which an item's further files are only named. */
    private static final int BUDGET = 2 << 20;

    private final SafeText safe;
    private final Set<String> hadSecret;
    private final Set<ResourceId> due;
    private final boolean allDiffs;

    private final Disclosures files;
    private final Map<String, Long> spent = new HashMap<>();

    /**
     * The forms of one step.
     *
     * @param reported its changes for the event and the saved plan
     * @param recorded the same with shorter diffs
     */
    record Forms(PlanRow row, List<ShownChange> reported, List<ShownChange> recorded) {}

    ShownChanges(
            RunContext context,
            SafeText safe,
            Set<String> hadSecret,
            List<Desired> desired,
            NodeWork plan,
            NodeWork due,
            Facts facts,
            Ledger ledger) {
        this.safe = safe;

        this.files = new Disclosures(facts, ledger);
        this.hadSecret = OldSecrets.withNeighbours(hadSecret, desired, plan, facts);
        this.due = due.resources().stream().map(PlannedResource::id).collect(Collectors.toSet());

        this.allDiffs = context.settings().allDiffs() || context.settings().plan() != null;
    }

    Forms of(String module, PlannedResource resource) {
        String item = Objects.toString(resource.place(), resource.id().toString());
        boolean room = spent.getOrDefault(item, 0L) < BUDGET;
        Step step = Step.of(resource);
        StepSummary summary = StepSummaries.of(module, step);
        List<ChangeRow> rows = new ArrayList<>();
        List<ShownChange> recorded = new ArrayList<>();

        safe.hideInFailures(files.privateContents(resource));
        for (StepChange planned : files.changes(resource)) {
            ShownChange whole = shown(resource, planned, room || allDiffs);
            ChangeRow one =
                    row(whole, planned.disclosure(), planned.aspect(), StepSummaries.of(step, planned, summary.kind()));
            String diff = one.diff() == null
                    ? null
                    : room ? ContentDiff.cut(one.diff()) : Messages.text("ShownChanges.leftOut");
            spent.merge(item, diff == null ? 0L : diff.length(), Long::sum);
            rows.add(one);
            recorded.add(new ShownChange(one.what(), one.from(), one.to(), diff, one.secret()));
        }
        List<ShownChange> reported = rows.stream()
                .map(one -> new ShownChange(one.what(), one.from(), one.to(), one.diff(), one.secret(), one.preview()))
                .toList();
        PlanRow row = new PlanRow(
                withSafeAccess(summary, step, rows.stream().anyMatch(ChangeRow::secret)),
                List.copyOf(rows),
                Objects.toString(resource.place(), null),
                resource.declared().title(),
                resource.operations().stream().map(Operation::summary).toList());
        return new Forms(row, reported, reported.equals(recorded) ? reported : List.copyOf(recorded));
    }

    private static ChangeRow row(
            ShownChange whole, Disclosure disclosure, StepChange.Aspect aspect, ChangeSummary summary) {
        String diff = whole.diff();
        String preview = whole.preview();
        boolean foreign = disclosure == Disclosure.PRIVATE_FOREIGN;
        return new ChangeRow(
                whole.what(),
                whole.from(),
                whole.to(),
                diff == null ? null : PrivateDiff.of(diff, disclosure),
                whole.secret(),
                // The preview of a secret has only declared lines.
                preview == null || disclosure == Disclosure.PUBLIC
                        ? preview
                        : PrivateDiff.of(preview, Disclosure.PRIVATE_OWN),
                diff != null && foreign ? PrivateDiff.of(diff, Disclosure.PRIVATE_OWN) : null,
                aspect,
                summary);
    }

    private ShownChange shown(PlannedResource resource, StepChange planned, boolean withDiff) {
        Resource declared = resource.declared().resource();
        ContentChange content = planned.content();
        if (content != null) {
            String what = planned.what().toString();
            if (planned.secret() || hadSecret.contains(resource.id().toString())) {
                return ChangeMask.of(
                        new ShownChange(what, null, null, null, true, MaskedDiff.of(declared, content.view())));
            }
            String diff = withDiff ? diff(content) : Messages.text("ShownChanges.leftOut");
            Object source = content.isNew() ? resource.declared().fields().get("source") : null;
            String copy = source == null ? null : PlainSecretMask.of(Messages.text("ShownChanges.copy", source));
            return new ShownChange(what, null, null, diff, false, copy);
        }
        Change.Attribute attribute = (Change.Attribute) planned.view();
        if (planned.secret()) {
            return new ShownChange(attribute.what(), null, null, null, true);
        }
        String preview = !due.contains(resource.id())
                ? Messages.text("ShownChanges.holds")
                : planned.isUnread() ? MaskedDiff.ofUnread(declared) : null;
        if (attribute.to() != null && BuiltInResource.innermost(declared) instanceof AuthorizedKeyResource keys) {
            preview = keys.optionsOfShown(attribute.to())
                    .map(options -> "@@\n+" + options + "\n")
                    .orElse(preview);
        }
        return ChangeMask.of(new ShownChange(attribute.what(), attribute.from(), attribute.to(), null, false, preview));
    }

    /** Redacts at once. The record may truncate the diff in the middle of a secret, which redaction would then miss. */
    private String diff(ContentChange content) {
        if (content instanceof TextChange edit) {
            return PlainSecretMask.ofDiff(
                    safe.of(ContentDiff.of(edit).toString()), edit.contains(PlainSecretMask.PRIVATE_KEY));
        }
        WholeContent whole = content.view();
        return PlainSecretMask.ofDiff(safe.of(ContentDiff.of(whole).toString()), hasPrivateKey(whole));
    }

    private static boolean hasPrivateKey(WholeContent content) {
        Bytes to = content.toBytes();
        return Stream.of(content.from(), to == null || to.isInMemory() ? content.to() : null)
                .anyMatch(bytes ->
                        bytes != null && PlainSecretMask.hasPrivateKey(new String(bytes, StandardCharsets.ISO_8859_1)));
    }

    /** The lines that leave a file with a secret are not named. */
    private static StepSummary withSafeAccess(StepSummary summary, Step step, boolean secret) {
        boolean ofLines = step.changes(StepChange.Aspect.CONTENT);
        boolean hidden = ofLines && secret;
        return summary.withDangers(
                summary.access().stream()
                        .map(one -> hidden && one.effect() == StepInfo.Effect.ENDS
                                ? AccessChange.of(one.effect(), Access.Way.RIGHT, "", summary.subject())
                                // The change of an account's password has no value to hide.
                                : !ofLines && one.what().startsWith("password: ")
                                        ? one
                                        : one.withWhat(PlainSecretMask.of(one.what())))
                        .distinct()
                        .toList(),
                summary.risks());
    }
}
