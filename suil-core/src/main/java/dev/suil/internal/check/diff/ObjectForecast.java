package dev.suil.internal.check.diff;

import dev.suil.diff.Difference;
import dev.suil.internal.check.diff.CombinedModules.Item;
import dev.suil.internal.plan.PrivateDiff;
import dev.suil.internal.plan.StepSummaries;
import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.Disclosure;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.StepSummary;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.account.AuthorizedKeyResource;
import dev.suil.internal.types.base.BuiltInResource;
import dev.suil.internal.types.base.FilePrivacy;
import dev.suil.internal.types.base.FilesSource;
import dev.suil.internal.types.base.Replaced;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.folder.SyncedFolder;
import dev.suil.internal.types.packages.AptForecast;
import dev.suil.internal.types.remark.Remark;
import dev.suil.plan.StepInfo.Certainty;
import dev.suil.plan.StepInfo.Kind;
import dev.suil.resource.Bytes;
import dev.suil.resource.DeclaredResource;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What becomes of one object that a module declares in another way. The planner and pruning decide it, from the
 * declarations of all modules. The fields only supply the text.
 */
final class ObjectForecast {

    private final BothRevisions node;
    private final ComparedModule module;
    private final String subject;
    private final List<Item> old;
    private final List<Item> now;
    private final boolean secret;
    private final EditEffect effect;
    private final Losses.Loss loss;

    /** The declaration that gives the rows their name and title. */
    private final DeclaredResource named;

    ObjectForecast(BothRevisions node, ComparedModule module, String subject, Losses losses) {
        this.node = node;
        this.module = module;
        this.subject = subject;
        this.old = node.old(module, subject);
        this.now = node.now.of(subject, module.name());
        this.named = module.now(subject).stream()
                .filter(one -> module.old(subject).stream().noneMatch(other -> ResourceComparison.isSame(other, one)))
                .findFirst()
                .orElseGet(() -> (isUndeclared() ? module.old(subject) : module.now(subject)).get(0));
        this.secret = Stream.concat(old.stream(), now.stream()).anyMatch(this::hasSecret);
        this.loss = losses.of(module.name(), old, isUndeclared());
        List<Resource> related = old.isEmpty() ? node.related(named.resource()) : List.of();
        List<Resource> before = planned(old);
        List<Resource> after = isUndeclared() ? List.of() : planned(now);
        // The folders decide whether others can read a secret.
        this.effect = secret
                ? EditEffect.of(before, after, related, new AssumedHost(node.now.modes()))
                : module.effects()
                        .computeIfAbsent(
                                List.of(before, after, related),
                                any -> EditEffect.of(before, after, related, new AssumedHost(Facts.none())));
    }

    private boolean isUndeclared() {
        return module.now(subject).isEmpty();
    }

    private List<Resource> planned(List<Item> items) {
        return items.stream()
                .map(item -> secret ? item.planned().confidential() : item.planned())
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
     * Empty if the object only moves to another module, or gets a further declaration that changes nothing.
     *
     * @param first whether it is the first difference of the object, which has all its access, risks and handlers
     * @param copy whether a new file comes from a source that the commit does not touch
     */
    Optional<DiffStep> step(Difference found, boolean first, boolean copy) {
        boolean idle = effect.certainty() == null && !loss.goes();
        boolean arrives = found.kind() == Difference.Kind.ADDED && !old.isEmpty();
        boolean moves =
                module.old(subject).isEmpty() && !old.isEmpty() && now.size() <= old.size() && found.doubt() == null;
        DeclaredResource last = moves ? old.get(old.size() - 1).declared() : named;
        List<Difference> moved = !moves || ResourceComparison.isSame(last, named)
                ? List.of()
                : new ResourceComparison(module.name(), module.isReady()).changed(last, named);
        if (moves
                ? moved.isEmpty()
                : idle && (arrives || isUndeclared() && !now.isEmpty())
                        || isUndeclared() && found.kind() == Difference.Kind.REMOVED && node.isBroken()) {
            return Optional.empty();
        }
        Difference difference =
                abridged(moves ? DifferenceCopies.placed(moved.get(0), found.causes(), List.of()) : found);
        // An unknown condition or field can make any difference.
        boolean doubted = difference.doubt() != null;
        StepSummary plain = StepSummaries.of(module.name(), named.resource(), Kind.NONE);
        boolean checks = plain.role() == StepRole.CHECK;
        Kind kind = checks || idle && (!doubted || isUndeclared()) ? Kind.NONE : kind();
        boolean certain = kind == Kind.NONE || !doubted && (loss.goes() || effect.certainty() == Certainty.CERTAIN);
        boolean leads = first && kind != Kind.NONE;
        List<Message> risks = first
                ? Stream.concat(effect.risks().stream(), loss.risks().stream()).toList()
                : List.of();
        StepSummary summary = plain.with(kind)
                .with(certain ? Certainty.CERTAIN : Certainty.UNDECIDED, null)
                .withDangers(
                        leads ? access(kind, certain) : List.of(),
                        risks.stream().map(Message::toString).toList());
        boolean acts = leads && !isUndeclared() && (effect.certainty() != null || doubted);
        List<String> possible = new ArrayList<>(first ? loss.possibleRisks() : List.of());
        possible.addAll(acts || first && checks && !isUndeclared() ? possibleRisks(risks) : List.of());
        List<StepSummary> handlers = acts
                ? now.stream()
                        .filter(item -> effect.acting().contains(item.planned().id())
                                || effect.acting().isEmpty())
                        .flatMap(item -> item.declared().notifies().stream()
                                .map(name -> StepSummaries.handler(item.module(), name)))
                        .distinct()
                        .toList()
                : first ? loss.handlers() : List.of();
        return Optional.of(DiffStep.of(
                difference,
                summary,
                DetailSummaries.of(summary, fields(old), fields(now), copy && kind == Kind.CREATE),
                handlers,
                new DiffStep.Notes(
                        named.title(),
                        remarks(difference),
                        possible,
                        effect.certainty() == null && loss.needsPruning(),
                        loss.caveats())));
    }

    private Kind kind() {
        if (isUndeclared()) {
            return now.isEmpty() ? Kind.REMOVE : Kind.CHANGE;
        } else if (StepSummaries.isAbsent(named)) {
            return Kind.REMOVE;
        }
        return effect.runs()
                ? Kind.RUN
                : old.stream().map(Item::declared).allMatch(StepSummaries::isAbsent) ? Kind.CREATE : Kind.CHANGE;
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

    private List<AccessChange> access(Kind kind, boolean certain) {
        if (isUndeclared() && module.traces().mayBeRenamed(subject)) {
            return List.of();
        }
        Optional<List<AccessChange>> declared = new DeclaredAccess(module, subject, node).of(named);
        List<AccessChange> access = new ArrayList<>(declared.orElse(effect.access()));
        access.addAll(declared.isPresent() && isUndeclared() ? List.of() : loss.access());
        if (access.isEmpty()
                && kind == Kind.REMOVE
                && !certain
                && !node.isNew()
                && BuiltInResource.innermost(named.resource()) instanceof BuiltInResource own
                && !isUndeclared()) {
            access.addAll(own.accessIfFound());
        }
        // The known lines of a file count, whatever its unknown ones turn out to be.
        boolean sure = certain
                || declared.isPresent()
                        && !isUndeclared()
                        && !ResourceComparison.isKnown(named)
                        && module.traces().isUnconditional(subject);
        access.replaceAll(one -> !sure
                ? one.dependingOn(AccessChange.Condition.HOST)
                : isUndeclared() && loss.needsPruning() ? one.dependingOn(AccessChange.Condition.PRUNING) : one);
        return access;
    }

    /** What the declarations warn of, and the assumed host does not show. */
    private List<String> possibleRisks(List<Message> found) {
        Resource own = BuiltInResource.innermost(named.resource());
        Set<Message> risks = new LinkedHashSet<>(BuiltInResource.risksOf(named.resource()));
        found.forEach(risks::remove);
        for (Item item : old) {
            if (own instanceof BuiltInResource builtIn && (builtIn.hasStandingRisks() || own instanceof Remark)) {
                BuiltInResource.risksOf(item.declared().resource()).forEach(risks::remove);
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

    private List<String> remarks(Difference difference) {
        List<String> remarks = new ArrayList<>();
        difference.details().stream()
                .filter(detail -> detail.what().equals(EditsWithoutEffect.DETAIL))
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
        return remarks;
    }

    /** Leaves out the unchanged lines of a file that the old revision makes private. */
    private Difference abridged(Difference difference) {
        return DifferenceCopies.withDetails(
                difference,
                difference.details().stream()
                        .map(one -> one.diff() == null || old.isEmpty() || !isPrivate(one.what())
                                ? one
                                : new Difference.Detail(
                                        one.what(),
                                        one.from(),
                                        one.to(),
                                        PrivateDiff.of(one.diff(), Disclosure.PRIVATE_OWN)))
                        .toList());
    }

    private boolean isPrivate(String detail) {
        Facts modes = node.old.modes();
        Resource own = BuiltInResource.innermost(old.get(0).planned());
        return SyncedFolder.of(own)
                .map(folder -> folder.isPrivate(detail, modes))
                .orElseGet(() -> Stream.concat(own.fills().stream(), own.edits().stream())
                        .anyMatch(path -> FilePrivacy.isPrivate(
                                path,
                                modes.has(FilesSource.attributes(path))
                                        ? modes.get(FilesSource.attributes(path))
                                                .mode()
                                        : secret ? 0600 : 0644,
                                modes)));
    }

    /** The steps of other objects that follow from its change. */
    List<DiffStep> affected(Difference cause) {
        List<DiffStep> steps = new ArrayList<>();
        Replaced folder = effect.replaced();
        if (folder != null && !node.isNew()) {
            String why = Messages.text("NodeForecast.replaced", folder.path());
            node.in(folder, named.resource()).forEach(item -> steps.add(readAgain(item, folder.wholly(), why, cause)));
        }
        if (!isUndeclared()
                && (effect.certainty() != null || cause.doubt() != null)
                && !node.isNew()
                && AptForecast.choosesVersions(named.resource())) {
            node.now
                    .all()
                    .filter(item -> AptForecast.wantsCandidates(item.planned()))
                    .forEach(item -> steps.add(readAgain(item, true, Messages.text("NodeForecast.candidates"), cause)));
        }
        loss.cleaners().stream()
                .filter(by -> isUndeclared()
                        && !node.isBroken()
                        && BuiltInResource.innermost(by.declared().resource()) instanceof DirectoryResource purged
                        && purged.purge())
                .forEach(by -> steps.add(other(
                        by.module(),
                        by.declared(),
                        List.of(new Difference.Detail(by.path(), "present", "absent", null)),
                        cause.doubt(),
                        cause,
                        cause.doubt() == null ? Certainty.CERTAIN : Certainty.UNDECIDED)));
        return steps;
    }

    /** @param likely false if the item is only read again, as in a folder whose old content stays */
    private static DiffStep readAgain(Item item, boolean likely, String why, Difference cause) {
        return other(
                        item.module(),
                        item.declared(),
                        List.of(),
                        why,
                        cause,
                        likely ? Certainty.UNDECIDED : Certainty.RECHECKED)
                .unlisted();
    }

    private static DiffStep other(
            String module,
            DeclaredResource item,
            List<Difference.Detail> details,
            @Nullable String doubt,
            Difference cause,
            Certainty certainty) {
        StepSummary plain = StepSummaries.of(module, item.resource(), Kind.CHANGE);
        return DiffStep.of(
                new Difference(
                        Difference.Kind.CHANGED,
                        module,
                        plain.resource(),
                        details,
                        List.of(),
                        doubt,
                        null,
                        cause.causes(),
                        List.of()),
                plain.with(
                                plain.role() == StepRole.COMMAND
                                        ? Kind.RUN
                                        : StepSummaries.isAbsent(item) ? Kind.REMOVE : Kind.CHANGE)
                        .with(certainty, certainty == Certainty.RECHECKED ? cause.subject() : null),
                any -> ChangeSummary.PLAIN,
                item.notifies().stream()
                        .map(name -> StepSummaries.handler(module, name))
                        .toList(),
                new DiffStep.Notes(item.title(), List.of(), List.of(), false, Set.of()));
    }
}
