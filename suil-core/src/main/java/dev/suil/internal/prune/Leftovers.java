package dev.suil.internal.prune;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.state.ledger.Ledger;
import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.state.ledger.Removables;
import dev.suil.internal.state.ledger.ResolvedPaths;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.account.UserRemoval;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.removal.Account;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Untouchable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.internal.types.service.Dependencies;
import dev.suil.internal.types.service.UnitRemoval;
import dev.suil.internal.types.source.OldFilesRemoval;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Removal;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the objects that a host remembers and the data no longer declares, and decides what becomes of each. */
public final class Leftovers {

    private final Ledger ledger;
    private final Claims claims;
    private final Circumstances run;
    private final Set<String> modules = new HashSet<>();

    /** The modules with an item that waits for a fact. It may claim any of their objects. */
    private final Set<String> unbuilt = new HashSet<>();

    /** In the order of their removal. */
    private final List<Unclaimed> candidates = new ArrayList<>();

    /** The keys of objects that a declared resource deals with. */
    private final Set<String> cleared = new HashSet<>();

    private final Map<String, Integer> foreign = new TreeMap<>();

    /** The keys of the objects that another workspace without a name may still declare. */
    private final Set<String> unproven = new HashSet<>();

    /** The names of the removals that need consent, whatever {@code deployment.prune} says. */
    private final List<String> doubtful = new ArrayList<>();

    private final List<Leftover> judged = new ArrayList<>();
    private final Set<String> gone = new HashSet<>();
    private final Map<String, Removing> removals = new LinkedHashMap<>();

    /** The records of the leftovers that are declared under another key now, by that key. */
    private final Map<String, LedgerEntry> inherited = new HashMap<>();

    private final List<Desired> desired;
    private final FoundAccess found;
    private final SparedFolders spared;
    private final SyncedFolders synced;
    private final SharedFiles shared;
    private @Nullable RemovalOrder order;

    public Leftovers(Ledger ledger, List<Desired> desired, Circumstances run) {
        this.ledger = ledger;
        this.claims = new Claims(desired);
        this.run = run;
        this.desired = desired;
        this.shared = new SharedFiles(ledger, desired);
        this.found = new FoundAccess(run, new PruneGuards(run, modules), desired);
        for (Desired module : desired) {
            modules.add(module.module());
            if (module.late().stream().anyMatch(item -> !item.problems().isEmpty())) {
                unbuilt.add(module.module());
            }
        }
        this.spared = new SparedFolders(ledger, desired, claims, new PruneGuards(run, modules));
        this.synced = new SyncedFolders(ledger, desired, claims, new PruneGuards(run, modules));
        for (int i = ledger.entries().size() - 1; i >= 0; i--) {
            LedgerEntry entry = ledger.entries().get(i);
            if (!claims.tracked().containsKey(entry.key())) {
                undeclared(entry);
            } else {
                oldFiles(entry);
            }
        }
        if (candidates.size() > 1) {
            candidates.sort(Comparator.comparing(Unclaimed::isGroup)
                    .thenComparing(Unclaimed::folder, Comparator.nullsFirst(Comparator.reverseOrder()))
                    .thenComparingInt(found::rank));
        }
    }

    /** What earlier versions of a declared archive have left beside it. */
    private void oldFiles(LedgerEntry archive) {
        Claims.Tracked claim = claims.tracked().get(archive.key());
        if (claim != null && claim.module().touched() && archive.resource().startsWith("archive ")) {
            OldFilesRemoval.of(claim.item().declared().resource()).ifPresent(removal -> {
                String name = SyncedFolders.name(claim.item().id().name());
                LedgerEntry entry = new LedgerEntry(
                        name, name, name, removal, List.of(), archive.applied(), LedgerEntry.Provenance.CREATED);
                if (candidates.stream().noneMatch(other -> other.key().equals(name))) {
                    candidates.add(new Unclaimed(
                            entry,
                            entry.asLeftover(run.host()),
                            Claims.Cover.NONE,
                            new Inquiry(removal, true, List.of()),
                            false));
                }
            });
        }
    }

    private boolean covers(LedgerEntry entry) {
        return run.covers(entry.applied().module());
    }

    private void undeclared(LedgerEntry entry) {
        Ownership ownership = new Ownership(run);
        if (ownership.isOfOtherName(entry)) {
            foreign.merge(entry.applied().workspace(), 1, Integer::sum);
            return;
        } else if (!covers(entry) && !entry.leftover()
                || unbuilt.contains(entry.applied().module())
                || entry.holdReason().equals(LedgerEntry.ONCE) && claims.declares(entry.resource())) {
            return;
        }
        Removable removable = shared.adapted(entry.asLeftover(run.host()));
        Claims.Cover cover = claims.cover(entry, removable);
        boolean onlyAnId = entry.applied().node().isEmpty();
        if (cover == Claims.Cover.CLEARED
                || onlyAnId && claims.declares(entry.resource())
                || removable
                        .fieldOf()
                        .filter(whole -> !claims.leavesFieldOf(whole))
                        .isPresent()) {
            cleared.add(entry.key());
        } else if (!run.overrules(entry.name()) && ownership.isUnproven(entry)) {
            unproven.add(entry.key());
            unread(entry, removable, cover, Messages.text("Leftovers.unnamed"));
        } else if (!onlyAnId && new PruneGuards(run, modules).isOfAnotherNode(entry, removable)) {
            unread(
                    entry,
                    removable,
                    cover,
                    Messages.text("Leftovers.otherNode", entry.applied().node()));
        } else if (!removable.isLeftover(entry.provenance() == LedgerEntry.Provenance.CREATED ? null : entry.found())) {
            cleared.add(entry.key());
        } else {
            boolean touched = entry.provenance() == LedgerEntry.Provenance.CREATED
                    || entry.provenance() == LedgerEntry.Provenance.CHANGED
                    || FoundAccess.concerns(entry, removable)
                    || new FoundServices(run).concerns(removable);
            boolean revoked = entry.removal().revoked() && claims.declares(entry.resource());
            boolean deep = touched && cover != Claims.Cover.HIDDEN && (!removable.isCostly() || prunes(entry, revoked));
            Inquiry inquiry = new Inquiry(entry.removal(), deep, folders(removable));
            candidates.add(new Unclaimed(entry, removable, cover, inquiry, revoked));
        }
    }

    /** It is not even read, because it may hold a secret of others. */
    private void unread(LedgerEntry entry, Removable removable, Claims.Cover cover, String why) {
        Inquiry nothing = new Inquiry(Removal.kept(why), false, List.of());
        // A closed account stays listed.
        boolean access = removable.givesAccess() && !(removable instanceof Account && entry.leftover());
        candidates.add(new Unclaimed(entry, new Untouchable(why, access), cover, nothing, false));
    }

    private boolean prunes(LedgerEntry entry, boolean revoked) {
        return run.prunes() || revoked || run.overrules(entry.name());
    }

    /** The folder of a path and those of its namesakes, if it has any. */
    private List<String> folders(Removable removable) {
        List<String> namesakes = removable.wholePath().map(claims::namesakes).orElse(List.of());
        return namesakes.isEmpty()
                ? List.of()
                : Stream.concat(removable.wholePath().stream(), namesakes.stream())
                        .map(Check::parent)
                        .toList();
    }

    /** The facts that {@link #judge} needs, in one set for each leftover. */
    public List<Set<Fact<?, ?>>> reads() {
        return Stream.concat(candidates.stream().map(Unclaimed::reads), Stream.concat(spared.reads(), synced.reads()))
                .toList();
    }

    /** What the next run will have to read too. */
    public List<Inquiry> expected() {
        Stream<Inquiry> left = candidates.stream()
                .filter(candidate -> !gone.contains(candidate.key()))
                .map(Unclaimed::inquiry);
        return Stream.concat(left, spared.inquiries()).toList();
    }

    /** Whether {@link #judge} has found anything that pruning would remove, now or later. */
    public boolean mayRemove() {
        return judged.stream().anyMatch(leftover -> leftover.verdict().changes() || leftover.waits());
    }

    /** The facts that tell what the declared resources need, and what they are on the host. */
    public Set<Fact<?, ?>> readsBeforeRemoving() {
        Set<Fact<?, ?>> reads = new Needed(desired).reads();
        for (Leftover leftover : judged) {
            Removable removable = leftover.removable();
            if (!removable.readsToIdentify().isEmpty()) {
                reads.addAll(removable.readsToIdentify());
                declaredRemovables().values().forEach(other -> reads.addAll(other.readsToIdentify()));
            } else if (removable.serves() && removable.wholePath().isEmpty()) {
                reads.add(Dependencies.RUNNING);
            }
        }
        return reads;
    }

    private Map<String, Removable> declaredRemovables() {
        Map<String, Removable> removables = new LinkedHashMap<>();
        claims.tracked().forEach((key, claim) -> removables.put(key, Removables.of(claim.removal(), run.host())));
        return removables;
    }

    /**
     * Decides on every leftover. If it {@link #mayRemove}, call it again with {@link #readsBeforeRemoving} and the changes.
     *
     * @param facts as many of {@link #reads} as could be read
     * @param changes what the declared resources are about to change
     * @return the leftovers that a plan lists, those that give access first
     */
    public List<Leftover> judge(Facts facts, List<PlannedResource> changes) {
        synced.see(facts);
        List<Leftover> purged = spared.judge(facts, new Verdicts(run, new PruneGuards(run, modules), Map.of()));
        purged.forEach(folder -> candidates.removeIf(
                candidate -> candidate.key().equals(folder.entry().key())));
        cleared.removeAll(spared.keys());
        cleared.removeAll(synced.waiting());
        judged.clear();
        judged.addAll(purged);
        doubtful.clear();
        purged.stream()
                .filter(Leftover::pruned)
                .forEach(folder -> doubtful.add(folder.entry().name()));
        if (candidates.isEmpty()) {
            return purged;
        }
        gone.clear();
        removals.clear();
        candidates.replaceAll(candidate -> candidate.located(facts, run.host(), shared));
        recognise(facts);
        Needed uses = new Needed(desired);
        Map<String, ResourceId> needed = uses.objects(
                facts,
                changes.stream()
                        .flatMap(change ->
                                RemovalPlaces.paths(change.declared().resource().footprint()))
                        .collect(Collectors.toSet()),
                candidates.stream()
                        .flatMap(candidate -> candidate.removable().wholePath().stream())
                        .collect(Collectors.toSet()));
        Verdicts verdicts = new Verdicts(run, new PruneGuards(run, modules), needed);
        Set<String> present = new HashSet<>();
        Set<String> going = new HashSet<>();
        Set<String> services = new FoundServices(run).among(candidates, facts);
        for (Unclaimed candidate : candidates) {
            (candidate.mayExist(facts) ? present : gone).add(candidate.key());
            // The removal of a found unit need not stop it, so its file still names that risk.
            Unclaimed own = services.contains(candidate.key()) && !(candidate.removable() instanceof UnitRemoval)
                    ? candidate.as(LedgerEntry.Provenance.CREATED)
                    : candidate;
            if (own.entry().provenance() == LedgerEntry.Provenance.CREATED
                    && covers(own.entry())
                    && !unproven.contains(own.key())
                    && verdicts.mayGo(own, facts)) {
                going.add(candidate.key());
            }
        }
        Set<String> declared = claims.keys();
        uses.aliases().forEach(declared::add);
        Set<String> made = ledger.entries().stream()
                .filter(entry -> entry.provenance() == LedgerEntry.Provenance.CREATED && declared.contains(entry.key()))
                .map(LedgerEntry::key)
                .collect(Collectors.toSet());
        needed.keySet().forEach(key -> declared.add(key.startsWith("user ") ? UserRemoval.jobsOf(key) : key));
        List<Leftover> listed = new ArrayList<>(purged);
        Facts then = facts;
        Facts afterRun = facts;
        for (Unclaimed candidate : candidates) {
            LedgerEntry entry = candidate.entry();
            boolean retired = services.contains(candidate.key());
            boolean adopted = !retired && found.adopts(candidate, facts);
            Unclaimed own =
                    retired ? candidate.as(LedgerEntry.Provenance.CREATED) : adopted ? candidate.adopted() : candidate;
            boolean needsConsent = retired || adopted && FoundAccess.leftUnadopted(entry);
            boolean asked = prunes(entry, candidate.revoked());
            boolean onlyAccess = !asked && run.endsAccess() && !needsConsent && candidate.endsAccess(facts);
            boolean pruned = covers(entry) && (asked || onlyAccess);
            Past past = new Past(
                    own.entry().provenance() == LedgerEntry.Provenance.CREATED
                            ? null
                            : own.entry().found(),
                    entry.left(),
                    going,
                    declared,
                    made,
                    run.adoptsAccess(),
                    onlyAccess);
            Leftover leftover = present.contains(candidate.key())
                    ? verdicts.of(own, past, pruned, pruned ? afterRun : then).orElse(null)
                    : null;
            if (leftover == null) {
                gone.add(candidate.key());
                continue;
            }
            leftover =
                    adopted || retired ? leftover.begunAs(entry) : found.explained(leftover, candidate, past, afterRun);
            judged.add(leftover);
            if (leftover.verdict().changes()) {
                then = then.with(leftover.verdict().plan().predicted());
                if (leftover.pruned()) {
                    afterRun = afterRun.with(leftover.verdict().plan().predicted());
                    removals.put(
                            candidate.key(),
                            new Removing(entry, candidate.removable().pinned(facts), past));
                    if (needsConsent
                            || leftover.verdict().plan().risks().stream()
                                    .anyMatch(risk -> risk.is("Removable.mayWiden"))) {
                        doubtful.add(entry.name());
                    }
                }
                listed.add(leftover);
            } else if (leftover.waits()
                    || leftover.givesAccess()
                            && !leftover.ends()
                            && !candidate.isHidden()
                            && FoundAccess.concerns(entry, candidate.removable())
                    || !candidate.isHidden()
                            && !(candidate.revoked() && leftover.ends())
                            && candidate.removable().inside().stream()
                                    .noneMatch(whole -> present.contains(whole.toString()))) {
                listed.add(leftover);
            }
        }
        order = removals.isEmpty()
                ? null
                : new RemovalOrder(
                        ledger,
                        removals.values(),
                        candidates.stream()
                                .filter(candidate -> candidate.cover() == Claims.Cover.IN_THE_WAY)
                                .map(Unclaimed::key)
                                .collect(Collectors.toSet()),
                        changes.stream().map(PlannedResource::id).collect(Collectors.toSet()),
                        facts);
        listed.removeIf(this::goesWithPackage);
        listed.sort(Comparator.comparing(leftover -> !leftover.givesAccess()));
        return listed;
    }

    /** Finds the objects that are still declared, under another spelling. They are no leftovers. */
    private void recognise(Facts facts) {
        Map<String, Unclaimed> byIdentity = new HashMap<>();
        for (Unclaimed candidate : candidates) {
            known(candidate.removable(), removable -> removable.identity(facts).stream())
                    .forEach(identity -> byIdentity.put(identity, candidate));
        }
        if (byIdentity.isEmpty()) {
            return;
        }
        declaredRemovables()
                .forEach((key, declared) -> known(declared, removable -> removable.decides(facts).stream())
                        .flatMap(identity -> Stream.ofNullable(byIdentity.remove(identity)))
                        .forEach(same -> {
                            candidates.remove(same);
                            cleared.add(same.key());
                            if (declared.getClass() == same.removable().getClass()
                                    && ledger.entries().stream()
                                            .noneMatch(own -> own.key().equals(key)
                                                    && own.provenance() != LedgerEntry.Provenance.FOUND)) {
                                inherited.put(key, same.entry());
                            }
                        }));
    }

    /** The answer to a question about an object; none if the facts do not tell. */
    static Stream<String> known(Removable removable, Function<Removable, Stream<String>> identities) {
        try {
            return identities.apply(removable);
        } catch (PlanException | FactException e) {
            return Stream.empty();
        }
    }

    /** A package starts its service, which suil then finds running. To say that the service stays would be wrong. */
    private boolean goesWithPackage(Leftover service) {
        LedgerEntry entry = service.entry();
        return service.ends()
                && !service.verdict().changes()
                && entry.removal().kind().equals("unit")
                && removals.values().stream()
                        .map(Removing::entry)
                        .anyMatch(other -> other.removal().kind().equals("package")
                                && other.applied()
                                        .module()
                                        .equals(entry.applied().module()));
    }

    /** Call this after {@link #judge}. */
    EndedEntries endedEntries() {
        return new EndedEntries(
                judged.stream()
                        .filter(Leftover::ends)
                        .map(one -> one.entry().key())
                        .collect(Collectors.toSet()),
                ledger.entries().stream()
                        .filter(entry -> cleared.contains(entry.key()))
                        .toList(),
                run.host());
    }

    /** Whether a declared resource deals with the object, also under another spelling. */
    boolean isCleared(String key) {
        return cleared.contains(key);
    }

    /**
     * The names of the leftovers that an earlier apply has listed, and that ask for nothing. Only a run that prunes
     * judges a costly one.
     *
     * @param secrets the resources that may have left a secret on the host
     */
    public List<String> noted(Set<String> secrets) {
        return judged.stream()
                .filter(one -> one.isSettled() && !one.mayHoldSecret(secrets))
                .filter(one -> one.entry().leftover() && !one.removable().isCostly())
                .map(one -> one.entry().name())
                .toList();
    }

    /** The entries of the leftovers that {@link #judge} has found. */
    public List<LedgerEntry> entries() {
        return judged.stream().map(Leftover::entry).toList();
    }

    /** For each resource that another workspace has applied in another way, the risk of changing it. */
    public Map<String, Message> contested() {
        return new Ownership(run).contested(ledger, claims, !unproven.isEmpty());
    }

    boolean sharesHost() {
        return !foreign.isEmpty() || !unproven.isEmpty();
    }

    /** How many undeclared objects each other workspace has applied. */
    public Map<String, Integer> foreign() {
        return foreign;
    }

    /**
     * Returns {@code declared} with the removals of this run among their resources.
     *
     * @param done the resources that the apply has changed so far
     */
    public List<Desired> into(List<Desired> declared, Set<ResourceId> done) {
        return synced.into(spared.into(order == null ? declared : order.merged(declared, done)));
    }

    /** The names of the removals that neither a revocation nor the run itself asks for. */
    public List<String> needingConsent() {
        return candidates.stream()
                .filter(candidate -> removals.containsKey(candidate.key()) && !candidate.revoked())
                .map(candidate -> candidate.entry().name())
                .filter(name -> !run.overrules(name))
                .toList();
    }

    /** The names of the removals that need consent in every workspace, and that the run does not name. */
    public List<String> alwaysNeedingConsent() {
        return doubtful.stream().filter(name -> !run.overrules(name)).toList();
    }

    /** The names of the waiting removals that would end access. */
    public List<String> overdue() {
        return judged.stream()
                .filter(leftover -> leftover.waits() && leftover.givesAccess())
                .map(leftover -> leftover.entry().name())
                .toList();
    }

    /** What the checkout lacks of the applies that declared an object whose removal waits. */
    public Optional<Message> newerWork() {
        return judged.stream()
                .filter(Leftover::waits)
                .map(leftover -> leftover.entry().applied().revisions())
                .filter(revisions -> run.checkout().whyUnseen(revisions).isPresent())
                .flatMap(revisions -> run.checkout().behind(revisions.get(revisions.size() - 1), Set.of()).stream())
                .findFirst();
    }

    public EndedAccess endedAccess() {
        return new EndedAccess(ledger, desired, claims, run);
    }

    /** The keys of the leftovers that give access, and that this run does not remove. */
    Set<String> stillOpen() {
        return judged.stream()
                .filter(one -> one.givesAccess() && !one.ends())
                .map(one -> one.entry().key())
                .filter(key -> !removals.containsKey(key))
                .collect(Collectors.toSet());
    }

    /**
     * @param now the run as it is after the changes so far
     * @param before the facts of the plan
     */
    public Bookkeeper bookkeeper(Circumstances now, Facts before) {
        return new Bookkeeper(ResolvedPaths.pinned(ledger, before, run.host()), inherited, now);
    }

    /**
     * The leftovers that this run was to prune and then had to keep, each with the reason.
     *
     * @param ran the resources that were changed
     */
    public Map<LedgerEntry, String> skipped(Set<ResourceId> ran, Facts facts) {
        Map<LedgerEntry, String> skipped = new LinkedHashMap<>();
        for (Removing removal : removals.values()) {
            if (!ran.contains(removal.id())) {
                Optional<String> why = removal.reads().stream().allMatch(facts::has)
                        ? removal.verdict(facts).map(Verdict::stays)
                        : Optional.of(Messages.text("Leftovers.unreadable"));
                why.ifPresent(reason -> skipped.put(removal.entry(), reason));
            }
        }
        return skipped;
    }

    /**
     * What the host is to remember of the undeclared objects after a successful run, by key.
     *
     * @return empty for an object that it stops tracking
     */
    Map<String, Optional<LedgerEntry>> outcome() {
        Map<String, Optional<LedgerEntry>> outcome = new HashMap<>();
        for (String key : gone) {
            outcome.put(key, Optional.empty());
        }
        if (run.isWhole()) {
            for (String key : cleared) {
                outcome.put(key, Optional.empty());
            }
        }
        for (Leftover leftover : judged) {
            LedgerEntry entry = leftover.entry();
            if (covers(entry) && !unproven.contains(entry.key())) {
                outcome.put(
                        entry.key(),
                        leftover.ends()
                                ? Optional.empty()
                                : Optional.of(entry.undeclared(run.host(), run.adoptsAccess())));
            }
        }
        return outcome;
    }
}
