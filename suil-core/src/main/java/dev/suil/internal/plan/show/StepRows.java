package dev.suil.internal.plan.show;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.ContentDiff;
import dev.suil.internal.plan.risk.Disclosures;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.secret.PlainSecretMask;
import dev.suil.internal.state.stored.Probe;
import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.ContentChange;
import dev.suil.internal.step.Disclosure;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlanRow;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepSummary;
import dev.suil.internal.step.Way;
import dev.suil.internal.step.WholeContent;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.account.AuthorizedKeyResource;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.lines.TextChange;
import dev.suil.resource.Bytes;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the steps of one node's plan into masked rows. */
public final class StepRows {

    /** The characters of diffs after which an item's further files are only named. */
    private static final int BUDGET = 2 << 20;

    private final SafeText safe;
    private final Set<String> hadSecret;
    private final Set<ResourceId> due;
    private final boolean allDiffs;
    private final Disclosures files;
    private final Lazy<Map<String, String>> publicFiles;
    private final Map<String, Long> spent = new HashMap<>();

    /**
     * @param due the plan without the commands that are not due unless an earlier change makes them so
     * @param facts the host before the changes
     * @param allDiffs whether every file gets its diff, however many an item has
     */
    public StepRows(
            SafeText safe,
            Probe probe,
            List<Desired> desired,
            NodeWork plan,
            NodeWork due,
            Facts facts,
            boolean allDiffs) {
        this.safe = safe;
        this.files = new Disclosures(facts, probe.ledger());
        this.hadSecret = OldSecrets.withNeighbours(probe.memory().secrets(), desired, plan, facts);
        this.due = due.resources().stream().map(PlannedResource::id).collect(Collectors.toSet());
        this.allDiffs = allDiffs;
        this.publicFiles = new Lazy<>(probe.ledger()::publicFiles);
    }

    ShownPlan.Change of(String module, PlannedResource step) {
        String item = Objects.toString(step.place(), step.id().toString());
        boolean room = spent.getOrDefault(item, 0L) < BUDGET;
        StepSummary summary = StepSummaries.of(module, step);
        List<ChangeRow> changes = new ArrayList<>();
        safe.hideInFailures(files.privateContents(step));
        for (StepChange planned : files.changes(step)) {
            changes.add(disclosed(shown(step, planned, room || allDiffs), planned)
                    .with(StepSummaries.of(step, planned, summary.kind()).masked(PlainSecretMask::of)));
        }
        PlanRow row = safe.all(new PlanRow(
                withSafeAccess(summary, step, changes.stream().anyMatch(ChangeRow::secret))
                        .withChanges(changes.stream().map(ChangeRow::summary).toList()),
                changes,
                Objects.toString(step.place(), null),
                step.declared().title(),
                step.operations().stream().map(Operation::summary).toList()));
        List<ChangeRow> recorded = new ArrayList<>();
        for (ChangeRow one : row.changes()) {
            String diff =
                    one.diff() == null ? null : room ? ContentDiff.cut(one.diff()) : Messages.text("StepRows.leftOut");
            spent.merge(item, diff == null ? 0L : diff.length(), Long::sum);
            recorded.add(one.withOnly(diff));
        }
        return new ShownPlan.Change(
                step.id(),
                row,
                List.copyOf(recorded),
                step.notifies().stream()
                        .map(handler -> safe.of(handler.toString()))
                        .toList());
    }

    /** Leaves out the lines of a private file. */
    private static ChangeRow disclosed(ChangeRow whole, StepChange planned) {
        Disclosure disclosure = planned.disclosure();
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
                planned.aspect(),
                whole.summary());
    }

    private ChangeRow shown(PlannedResource resource, StepChange planned, boolean withDiff) {
        Resource declared = resource.declared().resource();
        ContentChange content = planned.content();
        String what = planned.what().toString();
        if (content != null) {
            if (planned.secret() || hadSecret.contains(resource.id().toString())) {
                return ChangeRow.secret(what).withPreview(MaskedDiff.of(declared, content.view(), publicFiles.get()));
            }
            String diff = withDiff ? diff(content) : Messages.text("StepRows.leftOut");
            Object source = content.isNew() ? resource.declared().fields().get("source") : null;
            String copy = source == null ? null : PlainSecretMask.of(Messages.text("StepRows.copy", source));
            return ChangeRow.of(what, null, null, diff).withPreview(copy);
        } else if (planned.secret()) {
            return ChangeRow.secret(what);
        }
        String to = Objects.toString(planned.to(), null);
        String preview = !due.contains(resource.id())
                ? Messages.text("StepRows.holds")
                : planned.isUnread() ? MaskedDiff.ofUnread(declared) : null;
        if (to != null && BuiltInResource.innermost(declared) instanceof AuthorizedKeyResource keys) {
            preview = keys.optionsOfShown(to)
                    .map(options -> "@@\n+" + options + "\n")
                    .orElse(preview);
        }
        return FieldRows.masked(ChangeRow.of(what, Objects.toString(planned.from(), null), to, null)
                .withPreview(preview));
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
    private static StepSummary withSafeAccess(StepSummary summary, PlannedResource step, boolean secret) {
        boolean ofLines = step.changes(StepChange.Aspect.CONTENT);
        boolean hidden = ofLines && secret;
        return summary.withDangers(
                summary.access().stream()
                        .map(one -> hidden && one.effect() == AccessChange.Effect.ENDS
                                ? AccessChange.of(one.effect(), Way.RIGHT, "", summary.subject())
                                // The change of an account's password has no value to hide.
                                : !ofLines && one.what().startsWith("password: ")
                                        ? one
                                        : one.withWhat(PlainSecretMask.of(one.what())))
                        .distinct()
                        .toList(),
                summary.risks());
    }
}
