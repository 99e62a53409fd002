package dev.suil.internal.state.prune;

import dev.suil.internal.declared.Desired;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.account.UserRemoval;
import dev.suil.internal.types.base.Check;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Untouchable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.internal.types.service.Dependencies;
import dev.suil.plan.PlannedResource;
import dev.suil.resource.Fact;
import dev.suil.resource.FactException;
import dev.suil.resource.Facts;
import dev.suil.resource.PlanException;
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

/** Finds the things that a host remembers and the data no longer declares, and decides what becomes of each. */
public final class Leftovers {

    private final Ledger ledger;
    private final Claims claims;
    private final Circumstances run;
    private final Set<String> modules = new HashSet<>();

    /** The modules with an item that waits for a fact. It may claim any of their things. */
    private final Set<String> unbuilt = new HashSet<>();

    /** In the order of their removal. */
    private final List<Unclaimed> candidates = new ArrayList<>();

    /** The keys of things that a declared resource deals with. */
    private final Set<String> cleared = new HashSet<>();

    private final Map<String, Integer> foreign = new TreeMap<>();
    private final List<Leftover> judged = new ArrayList<>();
    private final Set<String> gone = new HashSet<>();
    private final Map<String, Removing> removals = new LinkedHashMap<>();

    /** The records of the leftovers that are declared under another key now, by that key. */
    private final Map<String, LedgerEntry> inherited = new HashMap<>();

    private final List<Desired> desired;
    private @Nullable RemovalOrder order;

    public Leftovers(Ledger ledger, List<Desired> desired, Circumstances run) {
        this.ledger = ledger;
        this.claims = new Claims(desired);
        this.run = run;
        this.desired = desired;
        for (Desired module : desired) {
            modules.add(module.module());
            if (module.late().stream().anyMatch(item -> !item.problems().isEmpty())) {
                unbuilt.add(module.module());
            }
        }
        for (int i = ledger.holdings().size() - 1; i >= 0; i--) {
            LedgerEntry holding = ledger.holdings().get(i);
            if (!claims.tracked().containsKey(holding.key())) {
                undeclared(holding);
            }
        }
        if (candidates.size() > 1) {
            candidates.sort(Comparator.comparing(Unclaimed::isGroup)
                    .thenComparing(Unclaimed::folder, Comparator.nullsFirst(Comparator.reverseOrder())));
        }
    }

    private void undeclared(LedgerEntry holding) {
        String workspace = holding.applied().workspace();
        if (!workspace.isEmpty() && !workspace.equals(run.workspace())) {
            foreign.merge(workspace, 1, Integer::sum);
            return;
        } else if (!run.isWhole() && !holding.leftover()
                || unbuilt.contains(holding.applied().module())
                || holding.doubt().equals(LedgerEntry.ONCE) && claims.declares(holding.resource())) {
            return;
        }
        Removable thing = holding.asLeftover(run.host());
        Claims.Cover cover = claims.cover(holding, thing);
        boolean onlyAnId = holding.applied().node().isEmpty();
        if (cover == Claims.Cover.CLEARED || onlyAnId && claims.declares(holding.resource())) {
            cleared.add(holding.key());
        } else if (!onlyAnId && new Doubts(run, modules).isOfAnotherNode(holding, thing)) {
            // It is not even read, because it may hold a secret of that node.
            String why = Messages.text("Leftovers.otherNode", holding.applied().node());
            Inquiry nothing = new Inquiry(Removal.kept(why), false, List.of());
            candidates.add(new Unclaimed(holding, new Untouchable(why, thing.givesAccess()), cover, nothing, false));
        } else if (!thing.isLeftover(holding.beginning() == LedgerEntry.Beginning.CREATED ? null : holding.found())
                && !run.isReviewed(holding.name())) {
            cleared.add(holding.key());
        } else {
            boolean touched = holding.beginning() == LedgerEntry.Beginning.CREATED
                    || holding.beginning() == LedgerEntry.Beginning.CHANGED;
            boolean revoked = holding.removal().revoked() && claims.declares(holding.resource());
            boolean deep = touched && cover != Claims.Cover.HIDDEN && (!thing.isCostly() || prunes(holding, revoked));
            Inquiry inquiry = new Inquiry(holding.removal(), deep, folders(thing));
            candidates.add(new Unclaimed(holding, thing, cover, inquiry, revoked));
        }
    }

    private boolean prunes(LedgerEntry holding, boolean revoked) {
        return run.prunes() || revoked || run.overrules(holding.name());
    }

    /** The folder of a path and those of its namesakes, if it has any. */
    private List<String> folders(Removable thing) {
        List<String> namesakes = thing.wholePath().map(claims::namesakes).orElse(List.of());
        return namesakes.isEmpty()
                ? List.of()
                : Stream.concat(thing.wholePath().stream(), namesakes.stream())
                        .map(Check::parent)
                        .toList();
    }

    /** The facts that {@link #judge} needs, in one set for each leftover. */
    public List<Set<Fact<?, ?>>> reads() {
        return candidates.stream().map(Unclaimed::reads).toList();
    }

    /** What the next run will have to read too. */
    public List<Inquiry> expected() {
        return candidates.stream()
                .filter(candidate -> !gone.contains(candidate.key()))
                .map(Unclaimed::inquiry)
                .toList();
    }

    /** Whether {@link #judge} has found anything that pruning would remove, now or later. */
    public boolean mayRemove() {
        return judged.stream().anyMatch(leftover -> leftover.verdict().changes() || leftover.waits());
    }

    /** The facts that tell what the declared resources need, and what they are on the host. */
    public Set<Fact<?, ?>> readsBeforeRemoving() {
        Set<Fact<?, ?>> reads = new Needed(desired).reads();
        for (Leftover leftover : judged) {
            Removable thing = leftover.thing();
            if (!thing.readsToIdentify().isEmpty()) {
                reads.addAll(thing.readsToIdentify());
                declaredThings().values().forEach(other -> reads.addAll(other.readsToIdentify()));
            } else if (thing.serves() && thing.wholePath().isEmpty()) {
                reads.add(Dependencies.RUNNING);
            }
        }
        return reads;
    }

    private Map<String, Removable> declaredThings() {
        Map<String, Removable> things = new LinkedHashMap<>();
        claims.tracked().forEach((key, claim) -> things.put(key, Removables.of(claim.removal(), run.host())));
        return things;
    }

    /**
     * Decides on every leftover. If it {@link #mayRemove}, call it again with {@link #readsBeforeRemoving} and the changes.
     *
     * @param facts as many of {@link #reads} as could be read
     * @param changes what the declared resources are about to change
     * @return the leftovers that a plan lists, those that give access first
     */
    public List<Leftover> judge(Facts facts, List<PlannedResource> changes) {
        if (candidates.isEmpty()) {
            return List.of();
        }
        judged.clear();
        gone.clear();
        removals.clear();
        recognise(facts);
        Map<String, ResourceId> needed = new Needed(desired)
                .things(
                        facts,
                        changes.stream()
                                .flatMap(change -> RemovalPlaces.paths(
                                        change.declared().resource().footprint()))
                                .collect(Collectors.toSet()),
                        candidates.stream()
                                .flatMap(candidate -> candidate.thing().wholePath().stream())
                                .collect(Collectors.toSet()));
        Verdicts verdicts = new Verdicts(run, new Doubts(run, modules), needed);
        Set<String> present = new HashSet<>();
        Set<String> going = new HashSet<>();
        for (Unclaimed candidate : candidates) {
            (candidate.mayExist(facts) ? present : gone).add(candidate.key());
            if (verdicts.mayGo(candidate, facts) && candidate.holding().beginning() == LedgerEntry.Beginning.CREATED) {
                going.add(candidate.key());
            }
        }
        Set<String> declared = claims.keys();
        Set<String> made = ledger.holdings().stream()
                .filter(holding ->
                        holding.beginning() == LedgerEntry.Beginning.CREATED && declared.contains(holding.key()))
                .map(LedgerEntry::key)
                .collect(Collectors.toSet());
        needed.keySet().forEach(thing -> declared.add(thing.startsWith("user ") ? UserRemoval.jobsOf(thing) : thing));
        List<Leftover> listed = new ArrayList<>();
        Facts then = facts;
        for (Unclaimed candidate : candidates) {
            LedgerEntry holding = candidate.holding();
            boolean created = holding.beginning() == LedgerEntry.Beginning.CREATED;
            Past past = new Past(created ? null : holding.found(), holding.left(), going, declared, made);
            Leftover leftover = present.contains(candidate.key())
                    ? verdicts.of(candidate, past, run.isWhole() && prunes(holding, candidate.revoked()), then)
                            .orElse(null)
                    : null;
            if (leftover == null) {
                gone.add(candidate.key());
                continue;
            }
            judged.add(leftover);
            if (leftover.verdict().changes()) {
                then = then.with(leftover.verdict().plan().predicted());
                if (leftover.pruned()) {
                    removals.put(
                            candidate.key(),
                            new Removing(holding, candidate.thing().pinned(facts), past));
                }
                listed.add(leftover);
            } else if (leftover.waits()
                    || !candidate.isHidden()
                            && !(candidate.revoked() && leftover.ends())
                            && candidate.thing().inside().stream()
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

    /** Finds the things that are still declared, under another spelling. They are no leftovers. */
    private void recognise(Facts facts) {
        Map<String, Unclaimed> byIdentity = new HashMap<>();
        for (Unclaimed candidate : candidates) {
            known(candidate.thing(), thing -> thing.identity(facts).stream())
                    .forEach(identity -> byIdentity.put(identity, candidate));
        }
        if (byIdentity.isEmpty()) {
            return;
        }
        declaredThings()
                .forEach((key, declared) -> known(declared, thing -> thing.decides(facts).stream())
                        .flatMap(identity -> Stream.ofNullable(byIdentity.remove(identity)))
                        .forEach(same -> {
                            candidates.remove(same);
                            cleared.add(same.key());
                            if (declared.getClass() == same.thing().getClass()
                                    && ledger.holdings().stream()
                                            .noneMatch(own -> own.key().equals(key)
                                                    && own.beginning() != LedgerEntry.Beginning.FOUND)) {
                                inherited.put(key, same.holding());
                            }
                        }));
    }

    /** The answer to a question about a thing; none if the facts do not tell. */
    static Stream<String> known(Removable thing, Function<Removable, Stream<String>> identities) {
        try {
            return identities.apply(thing);
        } catch (PlanException | FactException e) {
            return Stream.empty();
        }
    }

    /** A package starts its service, which suil then finds running. To say that the service stays would be wrong. */
    private boolean goesWithPackage(Leftover service) {
        LedgerEntry holding = service.holding();
        return service.ends()
                && !service.verdict().changes()
                && holding.removal().kind().equals("unit")
                && removals.values().stream()
                        .map(Removing::holding)
                        .anyMatch(other -> other.removal().kind().equals("package")
                                && other.applied()
                                        .module()
                                        .equals(holding.applied().module()));
    }

    /** Call this after {@link #judge}. */
    EndedThings endedThings() {
        return new EndedThings(
                judged.stream()
                        .filter(Leftover::ends)
                        .map(one -> one.holding().key())
                        .collect(Collectors.toSet()),
                ledger.holdings().stream()
                        .filter(holding -> cleared.contains(holding.key()))
                        .toList(),
                run.host());
    }

    /** Whether a declared resource deals with the thing, also under another spelling. */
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
                .filter(one -> one.holding().leftover() && !one.thing().isCostly())
                .map(one -> one.holding().name())
                .toList();
    }

    /** How many undeclared things each other workspace has applied. */
    public Map<String, Integer> foreign() {
        return foreign;
    }

    /**
     * Returns {@code declared} with the removals of this run among their resources.
     *
     * @param done the resources that the apply has changed so far
     */
    public List<Desired> into(List<Desired> declared, Set<ResourceId> done) {
        return order == null ? declared : order.merged(declared, done);
    }

    /** The names of the removals that neither a revocation nor the run itself asks for. */
    public List<String> needingConsent() {
        return candidates.stream()
                .filter(candidate -> removals.containsKey(candidate.key()) && !candidate.revoked())
                .map(candidate -> candidate.holding().name())
                .filter(name -> !run.overrules(name))
                .toList();
    }

    /** The names of the waiting removals that would end access which this workspace gave. */
    public List<String> overdue() {
        return judged.stream()
                .filter(leftover -> leftover.waits() && leftover.givesAccess())
                .map(Leftover::holding)
                .filter(holding -> holding.applied().workspace().equals(run.workspace()))
                .map(LedgerEntry::name)
                .toList();
    }

    /** What the checkout lacks of the applies that declared a thing whose removal waits. */
    public Optional<Message> newerWork() {
        return judged.stream()
                .filter(Leftover::waits)
                .map(leftover -> leftover.holding().applied().revisions())
                .filter(revisions -> run.checkout().doubt(revisions).isPresent())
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
                .map(one -> one.holding().key())
                .filter(key -> !removals.containsKey(key))
                .collect(Collectors.toSet());
    }

    /** @param now the run as it is after the changes so far */
    public Bookkeeper bookkeeper(Circumstances now) {
        return new Bookkeeper(ledger, inherited, now);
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
                why.ifPresent(reason -> skipped.put(removal.holding(), reason));
            }
        }
        return skipped;
    }

    /**
     * What the host is to remember of the undeclared things after a successful run, by key.
     *
     * @return empty for a thing that it stops tracking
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
            for (Leftover leftover : judged) {
                LedgerEntry holding = leftover.holding();
                outcome.put(holding.key(), leftover.ends() ? Optional.empty() : Optional.of(holding.undeclared()));
            }
        }
        return outcome;
    }
}
