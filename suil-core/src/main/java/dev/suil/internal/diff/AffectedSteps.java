package dev.suil.internal.diff;

import dev.suil.internal.plan.show.StepSummaries;
import dev.suil.internal.prune.AssumedLeftovers;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.StepSummary;
import dev.suil.internal.step.StepSummary.Certainty;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.PathFacts;
import dev.suil.internal.types.contract.Replaced;
import dev.suil.internal.types.facts.PathKey;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.packages.AptForecast;
import dev.suil.plan.Step.Kind;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The steps of items that the commit leaves alone, and that follow from the step of {@code cause}. */
record AffectedSteps(BothRevisions node, FoundDifference cause) {

    /** The items whose paths lie in a folder that {@code step} replaces. If the old content stays, they are only read again. */
    Stream<DiffStep> in(Replaced folder, Resource step) {
        List<Resource> all = node.now.all().map(ModuleItems.Item::planned).toList();
        Facts facts = new AssumedHost(Facts.none())
                .facts(all.stream()
                        .flatMap(one -> one.reads().stream())
                        .filter(fact -> fact.key() instanceof PathKey)
                        .toList());
        Set<Fact<?, ?>> replaced = new PathFacts(facts, all.stream()).in(folder, step);
        List<Resource> earlier = all.stream()
                .takeWhile(one -> !one.id().equals(step.id()))
                .filter(one -> DirectoryResource.outlasts(one, step))
                .toList();
        return readAgain(
                one -> !earlier.contains(one) && !Collections.disjoint(one.reads(), replaced),
                Messages.text("NodeForecast.replaced", folder.path()),
                folder.wholly() ? Certainty.UNDECIDED : Certainty.RECHECKED);
    }

    /** The items that another source or pin of apt may upgrade. */
    Stream<DiffStep> upgrades() {
        return readAgain(AptForecast::wantsCandidates, Messages.text("NodeForecast.candidates"), Certainty.UNDECIDED);
    }

    /** The purge that deletes what is no longer declared. */
    DiffStep purge(AssumedLeftovers.Cleaner by) {
        List<ChangeRow> details = List.of(ChangeRow.of(by.path(), "present", "absent", null));
        return of(
                by.module(),
                by.declared(),
                details,
                cause.doubt(),
                cause.doubt() == null ? Certainty.CERTAIN : Certainty.UNDECIDED);
    }

    private Stream<DiffStep> readAgain(Predicate<Resource> wanted, String why, Certainty certainty) {
        return node.now
                .all()
                .filter(item -> !node.isNew() && wanted.test(item.planned()))
                .map(item -> of(item.module(), item.declared(), List.of(), why, certainty)
                        .unlisted());
    }

    private DiffStep of(
            String module,
            DeclaredResource item,
            List<ChangeRow> details,
            @Nullable String doubt,
            Certainty certainty) {
        StepSummary plain = StepSummaries.of(module, item.resource(), Kind.CHANGE);
        Kind kind =
                plain.role() == StepRole.COMMAND ? Kind.RUN : StepSummaries.isAbsent(item) ? Kind.REMOVE : Kind.CHANGE;
        FoundDifference difference =
                FoundDifference.plain(FoundDifference.Kind.CHANGED, module, plain.resource(), details, doubt);
        return DiffStep.of(
                difference.placed(cause.causes(), List.of()),
                plain.with(kind).with(certainty, certainty == Certainty.RECHECKED ? cause.subject() : null),
                any -> ChangeSummary.PLAIN,
                StepSummaries.handlers(module, item.notifies()),
                new DiffStep.Notes(item.title(), List.of(), List.of(), false, Set.of()));
    }
}
