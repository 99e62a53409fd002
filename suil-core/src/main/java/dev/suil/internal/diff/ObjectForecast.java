package dev.suil.internal.diff;

import dev.suil.internal.diff.ModuleItems.Item;
import dev.suil.internal.plan.show.StepSummaries;
import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.StepSummary;
import dev.suil.internal.step.StepSummary.Certainty;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.access.FieldAccess;
import dev.suil.internal.types.account.AuthorizedKeyResource;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.Confidential;
import dev.suil.internal.types.contract.Forecastable;
import dev.suil.internal.types.contract.Warns;
import dev.suil.internal.types.packages.AptForecast;
import dev.suil.plan.Step.Kind;
import dev.suil.resource.Bytes;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What becomes of one object that a module declares in another way. The planner and pruning decide it, from the
 * declarations of all modules. The fields only supply the text.
 */
final class ObjectForecast {

    private final BothRevisions node;
    private final ComparedModule module;
    private final List<FoundDifference> found;
    private final String subject;
    private final List<Item> old;
    private final List<Item> now;
    private final boolean secret;
    private final EditEffect effect;
    private final Losses.Loss loss;

    /** The declaration that gives the rows their name and title. */
    private final DeclaredResource named;

    ObjectForecast(BothRevisions node, ComparedModule module, List<FoundDifference> found, Losses losses) {
        this.node = node;
        this.module = module;
        this.found = found;
        this.subject = found.get(0).subject();
        // No other module has a say in the content of a file, so those need not be declared for it.
        boolean alone = module.is().bySubject.getOrDefault(subject, List.of()).stream()
                        .anyMatch(item -> !item.planned().fills().isEmpty())
                && module.old(subject).size() == 1
                && module.now(subject).size() == 1
                && found.stream()
                        .flatMap(one -> one.details().stream())
                        .allMatch(one -> one.what().equals("content"));
        this.old = alone ? module.was().bySubject.getOrDefault(subject, List.of()) : node.old(module, subject);
        this.now = alone ? module.is().bySubject.getOrDefault(subject, List.of()) : node.now.of(subject, module.name());
        this.named = module.now(subject).stream()
                .filter(one -> module.old(subject).stream().noneMatch(other -> ResourceComparison.isSame(other, one)))
                .findFirst()
                .orElseGet(() -> (isUndeclared() ? module.old(subject) : module.now(subject)).get(0));
        this.secret = Stream.concat(old.stream(), now.stream()).anyMatch(this::hasSecret);
        this.loss = losses.of(module.name(), old, isUndeclared());
        List<Resource> related = old.isEmpty() ? node.related(named.resource()) : List.of();
        List<Resource> before = planned(old);
        List<Resource> after = isUndeclared() ? List.of() : planned(now);
        EditEffect shared = module.effects()
                .computeIfAbsent(
                        List.of(before, after, related),
                        any -> EditEffect.of(before, after, related, new AssumedHost(Facts.none())));
        // The node's folders can take a risk away, such as that others read a secret.
        this.effect = !secret && shared.risks().stream().noneMatch(risk -> risk.is("OpenSecret.key"))
                ? shared
                : EditEffect.of(before, after, related, new AssumedHost(node.now.modes()));
    }

    private boolean isUndeclared() {
        return module.now(subject).isEmpty();
    }

    private List<Resource> planned(List<Item> items) {
        return items.stream()
                .map(item -> secret ? Confidential.of(item.planned()) : item.planned())
                .toList();
    }

    private boolean hasSecret(Item item) {
        List<String> digests = node.digests(item.module());
        return !digests.isEmpty()
                && !item.planned().fills().isEmpty()
                && item.declared().fields().get("content") instanceof Bytes content
                && content.isInMemory()
                && digests.stream().anyMatch(new String(content.toArray(), StandardCharsets.UTF_8)::contains);
    }

    /**
     * The steps for the differences of the object, and those of other items that follow from them.
     *
     * @param copy whether a new file comes from a source that the commit does not touch
     */
    List<DiffStep> steps(boolean copy) {
        List<DiffStep> steps = new ArrayList<>();
        for (FoundDifference difference : shown()) {
            // An unknown condition or field can make any difference.
            boolean doubted = difference.doubt() != null;
            StepSummary summary = StepSummaries.of(module.name(), named.resource(), Kind.NONE);
            if (summary.role() != StepRole.CHECK && (!isIdle() || doubted && !isUndeclared())) {
                boolean certain = !doubted && (loss.goes() || effect.certainty() == Certainty.CERTAIN);
                summary = summary.with(kind()).with(certain ? Certainty.CERTAIN : Certainty.UNDECIDED, null);
            }
            Function<ChangeRow, ChangeSummary> meaning =
                    DetailSummaries.of(summary, fields(old), fields(now), copy && summary.kind() == Kind.CREATE);
            steps.add(
                    steps.isEmpty()
                            ? leading(difference, summary, meaning)
                            : DiffStep.of(difference, summary, meaning, List.of(), notes(difference, List.of())));
        }
        if (!steps.isEmpty()) {
            steps.addAll(affected(steps.get(0)));
        }
        return steps;
    }

    private boolean isIdle() {
        return effect.certainty() == null && !loss.goes();
    }

    /** A declaration that moves between modules, or that joins or leaves others, is no difference in itself. */
    private List<FoundDifference> shown() {
        FoundDifference first = found.get(0);
        Stream<FoundDifference> shown = found.stream();
        if (module.old(subject).isEmpty() && now.size() <= old.size() && first.doubt() == null) {
            DeclaredResource moved = old.get(old.size() - 1).declared();
            shown = new ResourceComparison(module.name(), module.isReady())
                    .changed(moved, named).stream()
                            .filter(any -> !ResourceComparison.isSame(moved, named))
                            .map(one -> one.placed(first.causes(), List.of()));
        } else if (isIdle() && !old.isEmpty() && !now.isEmpty()) {
            shown = shown.filter(one -> one.kind() != FoundDifference.Kind.ADDED && !isUndeclared());
        } else if (isUndeclared() && node.isBroken()) {
            shown = shown.filter(one -> one.kind() != FoundDifference.Kind.REMOVED);
        }
        return shown.toList();
    }

    private Kind kind() {
        if (isUndeclared()) {
            return now.isEmpty() ? Kind.REMOVE : Kind.CHANGE;
        } else if (StepSummaries.isAbsent(named)) {
            return Kind.REMOVE;
        }
        boolean isNew = old.stream().map(Item::declared).allMatch(StepSummaries::isAbsent);
        return effect.runs() ? Kind.RUN : isNew ? Kind.CREATE : Kind.CHANGE;
    }

    /** The first step of the object has all its access, risks and handlers. */
    private DiffStep leading(
            FoundDifference difference, StepSummary summary, Function<ChangeRow, ChangeSummary> meaning) {
        List<Message> risks =
                Stream.concat(effect.risks().stream(), loss.risks().stream()).toList();
        boolean acts = summary.kind() != Kind.NONE
                && !isUndeclared()
                && (effect.certainty() != null || difference.doubt() != null);
        List<StepSummary> handlers = now.stream()
                .filter(item -> effect.acting().isEmpty()
                        || effect.acting().contains(item.planned().id()))
                .flatMap(item ->
                        StepSummaries.handlers(item.module(), item.declared().notifies()).stream())
                .distinct()
                .toList();
        return DiffStep.of(
                difference,
                summary.withDangers(
                        summary.kind() == Kind.NONE ? List.of() : access(summary),
                        risks.stream().map(Message::toString).toList()),
                meaning,
                acts ? handlers : loss.handlers(),
                notes(
                        difference,
                        acts || summary.role() == StepRole.CHECK && !isUndeclared()
                                ? possibleRisks(risks)
                                : loss.possibleRisks()));
    }

    /** The lists of several declarations count as one. */
    private static Map<String, Object> fields(List<Item> items) {
        Map<String, Object> all = new HashMap<>();
        items.forEach(item -> ResourceFields.of(item.declared())
                .forEach((name, value) -> all.merge(
                        name,
                        value,
                        (one, other) -> one instanceof List<?> first && other instanceof List<?> second
                                ? Stream.concat(first.stream(), second.stream()).toList()
                                : other)));
        return all;
    }

    private List<AccessChange> access(StepSummary summary) {
        if (isUndeclared() && module.traces().mayBeRenamed(subject)) {
            return List.of();
        }
        boolean certain = summary.certainty() == Certainty.CERTAIN;
        FieldAccess fields = new FieldAccess(rendered(true), rendered(false));
        Optional<List<AccessChange>> ofFields = fields.of(named.resource());
        List<AccessChange> access = new ArrayList<>(ofFields.orElse(effect.access()));
        access.addAll(ofFields.isPresent() && isUndeclared() ? List.of() : loss.access());
        if (access.isEmpty()
                && !certain
                && !node.isNew()
                && (StepSummaries.isAbsent(named) || summary.role() == StepRole.EDIT)
                && BuiltInResource.innermost(named.resource()) instanceof Forecastable own) {
            access.addAll(own.accessIfFound());
        }
        // The known lines of a file count, whatever its unknown ones turn out to be.
        if (!certain
                && (ofFields.isEmpty()
                        || fields.after().known()
                        || !module.traces().isUnconditional(subject))) {
            access.replaceAll(one -> one.dependingOn(AccessChange.Condition.HOST));
        } else if (isUndeclared() && loss.needsPruning()) {
            access.replaceAll(one -> one.dependingOn(AccessChange.Condition.PRUNING));
        }
        return access;
    }

    private FieldAccess.Declared rendered(boolean isOld) {
        List<DeclaredResource> items = isOld ? module.old(subject) : module.now(subject);
        return new FieldAccess.Declared(
                items.stream().filter(one -> !StepSummaries.isAbsent(one)).toList(),
                items.stream().allMatch(ResourceComparison::isKnown),
                field -> module.traces().text(subject, field, isOld),
                () -> (isOld ? node.old : node.now)
                        .all()
                        .filter(item -> ResourceComparison.isKnown(item.declared()))
                        .map(Item::planned));
    }

    /** What the declarations warn of, and the assumed host does not show. */
    private List<String> possibleRisks(List<Message> found) {
        Resource own = BuiltInResource.innermost(named.resource());
        Set<Message> risks = new LinkedHashSet<>(Warns.risksOf(named.resource()));
        found.forEach(risks::remove);
        for (Item item : old) {
            if (own instanceof Forecastable builtIn && builtIn.hasStandingRisks()) {
                Warns.risksOf(item.declared().resource()).forEach(risks::remove);
            }
            risks.removeIf(risk -> risk.is("FileResource.mayBeDirectory") && !StepSummaries.isAbsent(item.declared()));
        }
        // A new account has no other keys.
        return own instanceof AuthorizedKeyResource keys
                        && !node.old.has("user " + keys.file().user())
                        && node.now.has("user " + keys.file().user())
                ? List.of()
                : risks.stream().map(Message::toString).toList();
    }

    private DiffStep.Notes notes(FoundDifference difference, List<String> possibleRisks) {
        List<String> remarks = new ArrayList<>();
        difference.details().stream()
                .filter(detail -> detail.what().equals(ResourceComparison.NO_EFFECT))
                .forEach(detail -> remarks.add(String.valueOf(detail.to())));
        if (isUndeclared() && (loss.goes() || !loss.stays().isEmpty())) {
            remarks.add(Messages.text("ObjectForecast.undeclared"));
            loss.stays().stream()
                    .limit(1)
                    .forEach(why -> remarks.add(
                            loss.goes()
                                    ? Messages.text("ObjectForecast.partStays", why)
                                    : Messages.text("ObjectForecast.stays", why)));
        }
        boolean onlyPruned = effect.certainty() == null && loss.needsPruning();
        return new DiffStep.Notes(named.title(), remarks, possibleRisks, onlyPruned, loss.caveats());
    }

    private List<DiffStep> affected(DiffStep cause) {
        AffectedSteps others = new AffectedSteps(node, cause.difference());
        List<DiffStep> steps = new ArrayList<>();
        Optional.ofNullable(effect.replaced())
                .ifPresent(folder -> others.in(folder, named.resource()).forEach(steps::add));
        if (isUndeclared()) {
            loss.cleaners().forEach(by -> steps.add(others.purge(by)));
        } else if (cause.summary().kind() != Kind.NONE && AptForecast.choosesVersions(named.resource())) {
            others.upgrades().forEach(steps::add);
        }
        return steps;
    }
}
