package dev.suil.internal.prune;

import dev.suil.internal.plan.Desired;
import dev.suil.internal.text.Messages;
import dev.suil.internal.types.base.Check;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Untouchable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.PlanException;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the things that a host remembers and the data no longer declares, and decides what becomes of each. */
public final class Leftovers {

    private final Ledger ledger;
    private final Claims claims;
    private final Circumstances run;
    private final Set<String> modules = new HashSet<>();

    /** In the order of their removal. */
    private final List<Unclaimed> candidates = new ArrayList<>();

    /** The keys of things that a declared resource deals with. */
    private final Set<String> cleared = new HashSet<>();

    private final Map<String, Integer> foreign = new TreeMap<>();
    private final List<Leftover> judged = new ArrayList<>();
    private final Set<String> gone = new HashSet<>();
    private final Map<String, Removing> removals = new LinkedHashMap<>();
    private final Set<String> first = new HashSet<>();

    public Leftovers(Ledger ledger, List<Desired> desired, Circumstances run) {
        this.ledger = ledger;
        this.claims = new Claims(desired);
        this.run = run;
        for (Desired module : desired) {
            modules.add(module.module());
        }
        for (int i = ledger.holdings().size() - 1; i >= 0; i--) {
            Holding holding = ledger.holdings().get(i);
            if (!claims.tracked().containsKey(holding.key())) {
                undeclared(holding);
            }
        }
        if (candidates.size() > 1) {
            candidates.sort(Comparator.comparing(Unclaimed::isGroup)
                    .thenComparing(Unclaimed::folder, Comparator.nullsFirst(Comparator.reverseOrder())));
        }
    }

    private void undeclared(Holding holding) {
        String workspace = holding.applied().workspace();
        if (!workspace.isEmpty() && !workspace.equals(run.workspace())) {
            foreign.merge(workspace, 1, Integer::sum);
            return;
        } else if (!run.isWhole() && !holding.leftover()
                || holding.doubt().equals(Holding.ONCE) && claims.declares(holding.resource())) {
            return;
        }
        Removable thing = Removables.of(holding.removal(), run.host());
        Claims.Cover cover = claims.cover(holding, thing);
        boolean onlyAnId = holding.applied().node().isEmpty();
        if (cover == Claims.Cover.CLEARED || onlyAnId && claims.declares(holding.resource())) {
            cleared.add(holding.key());
        } else if (!onlyAnId && !holding.applied().node().equals(run.host().name())) {
            // It is not even read, because it may hold a secret of that node.
            String why = Messages.text("Leftovers.otherNode", holding.applied().node());
            Inquiry nothing = new Inquiry(Removal.kept(why), false, List.of());
            candidates.add(new Unclaimed(holding, new Untouchable(why, thing.givesAccess()), cover, nothing, false));
        } else {
            boolean touched = holding.beginning() == Holding.Beginning.CREATED
                    || holding.beginning() == Holding.Beginning.CHANGED;
            boolean revoked = holding.removal().revoked() && claims.declares(holding.resource());
            boolean deep = touched && cover != Claims.Cover.HIDDEN && (!thing.isCostly() || run.prunes() || revoked);
            Inquiry inquiry = new Inquiry(holding.removal(), deep, folders(thing));
            candidates.add(new Unclaimed(holding, thing, cover, inquiry, revoked));
        }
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

    /**
     * Decides on every leftover. Call this once.
     *
     * @param facts as many of {@link #reads} as could be read
     * @return the leftovers that a plan lists, those that give access first
     */
    public List<Leftover> judge(Facts facts) {
        if (candidates.isEmpty()) {
            return List.of();
        }
        Map<String, String> doubts = new HashMap<>();
        Set<String> going = new HashSet<>();
        Set<String> present = new HashSet<>();
        for (Unclaimed candidate : candidates) {
            (candidate.mayExist(facts) ? present : gone).add(candidate.key());
            Optional<String> doubt = new Doubts(run, modules).of(candidate, facts);
            doubt.ifPresent(why -> doubts.put(candidate.key(), why));
            if (doubt.isEmpty() && candidate.holding().beginning() == Holding.Beginning.CREATED) {
                going.add(candidate.key());
            }
        }
        Set<String> declared = claims.keys();
        Set<String> made = ledger.holdings().stream()
                .filter(holding -> holding.beginning() == Holding.Beginning.CREATED && declared.contains(holding.key()))
                .map(Holding::key)
                .collect(Collectors.toSet());
        List<Leftover> listed = new ArrayList<>();
        Facts then = facts;
        for (Unclaimed candidate : candidates) {
            Holding holding = candidate.holding();
            boolean created = holding.beginning() == Holding.Beginning.CREATED;
            Past past = new Past(created ? null : holding.found(), holding.left(), going, declared, made);
            Leftover leftover = present.contains(candidate.key())
                    ? judge(candidate, past, doubts.get(candidate.key()), then).orElse(null)
                    : null;
            if (leftover == null) {
                gone.add(candidate.key());
                continue;
            }
            judged.add(leftover);
            if (leftover.verdict().changes()) {
                then = then.with(leftover.verdict().plan().predicted());
                plan(candidate, leftover, past);
                listed.add(leftover);
            } else if (!candidate.isHidden()
                    && !(candidate.revoked() && leftover.ends())
                    && candidate.thing().inside().stream().noneMatch(whole -> present.contains(whole.toString()))) {
                listed.add(leftover);
            }
        }
        keepOrder(facts);
        listed.removeIf(this::goesWithPackage);
        listed.sort(Comparator.comparing(leftover -> !leftover.givesAccess()));
        return listed;
    }

    /** A package starts its service, which suil then finds running. To say that the service stays would be wrong. */
    private boolean goesWithPackage(Leftover service) {
        Holding holding = service.holding();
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

    private void plan(Unclaimed candidate, Leftover leftover, Past past) {
        if (leftover.pruned()) {
            removals.put(candidate.key(), new Removing(candidate.holding(), candidate.thing(), past));
        }
        if (candidate.thing().goesFirst() || candidate.cover() == Claims.Cover.IN_THE_WAY) {
            first.add(candidate.key());
        }
    }

    /** If a leftover and those that it waits for are in several places of the plan, all go before the first module. */
    private void keepOrder(Facts facts) {
        int size;
        do {
            size = first.size();
            for (Removing later : removals.values()) {
                List<Holding> earlier = removals.values().stream()
                        .filter(other -> later.thing().goesAfter(other.thing(), facts))
                        .map(Removing::holding)
                        .toList();
                Holding own = later.holding();
                if (first.contains(own.key()) || earlier.stream().anyMatch(other -> isApart(own, other))) {
                    first.add(own.key());
                    earlier.forEach(other -> first.add(other.key()));
                }
            }
        } while (first.size() > size);
    }

    private boolean isApart(Holding one, Holding other) {
        return !other.applied().module().equals(one.applied().module()) || claims.declares(other.resource());
    }

    /** Empty if it is not worth tracking. */
    private Optional<Leftover> judge(Unclaimed candidate, Past past, @Nullable String doubt, Facts facts) {
        Holding holding = candidate.holding();
        Removable thing = candidate.thing();
        boolean pruned = run.isWhole() && (run.prunes() || candidate.revoked());
        boolean access = candidate.givesAccess(facts);
        if (holding.removal().equals(Removal.IMPOSSIBLE)) {
            String impossible = Messages.text("Removables.impossible");
            return holding.beginning() == Holding.Beginning.FOUND
                            || holding.doubt().equals(Holding.UNFINISHED)
                    ? Optional.empty()
                    : Optional.of(new Leftover(holding, thing, Verdict.DONE, false, run.isWhole(), impossible));
        } else if (!candidate.reads().stream().allMatch(facts::has)) {
            return kept(candidate, access, Messages.text("Leftovers.unreadable"));
        } else if (!candidate.mayExist(facts)) {
            String along = Messages.text("Leftovers.along");
            return Optional.of(new Leftover(holding, thing, Verdict.DONE, access, pruned, along));
        }
        String note;
        try {
            note = thing.note(facts).orElse("");
        } catch (PlanException e) {
            return kept(candidate, access, String.valueOf(e.getMessage()));
        }
        if (holding.beginning() == Holding.Beginning.FOUND
                || holding.beginning() == Holding.Beginning.CHANGED && note.equals(past.found())) {
            String found = Messages.text("Leftovers.asFound");
            if (doubt != null || thing.staysListed() || holding.removal().access()) {
                return kept(candidate, access, doubt != null ? doubt : found);
            }
            // A resource claims a file or folder beside its own thing if it would create a missing one.
            return thing.wholePath().isPresent() && !holding.name().equals(holding.resource())
                    ? Optional.empty()
                    : Optional.of(new Leftover(holding, thing, Verdict.DONE, access, pruned, found));
        } else if (doubt != null) {
            return kept(candidate, access, doubt);
        } else if (!candidate.inquiry().deep()) {
            return Optional.of(new Leftover(
                    holding,
                    thing,
                    thing.obstacle(past, facts).map(Verdict::keep).orElse(Verdict.DONE),
                    access,
                    false,
                    ""));
        }
        String nothing = Messages.text("Leftovers.nothing");
        return new Removing(holding, thing, past)
                .verdict(facts)
                .map(verdict -> new Leftover(holding, thing, verdict, access, pruned, nothing));
    }

    private Optional<Leftover> kept(Unclaimed candidate, boolean access, String why) {
        Holding holding = candidate.holding();
        boolean narrowed =
                holding.doubt().isEmpty() && run.isNarrowed(holding.applied().module());
        return Optional.of(new Leftover(
                narrowed ? holding.doubted(Holding.LOOKUP) : holding,
                candidate.thing(),
                Verdict.keep(why),
                access,
                false,
                ""));
    }

    /** The keys of the things that are gone once {@code resource}, which makes the claims {@code own}, is done. */
    Set<String> endedBy(Resource resource, Claims own) {
        Stream<Holding> ended = resource instanceof Removing removal
                ? judged.stream()
                        .filter(Leftover::ends)
                        .map(Leftover::holding)
                        .filter(holding ->
                                holding.key().equals(removal.holding().key()))
                : ledger.holdings().stream()
                        .filter(holding -> cleared.contains(holding.key())
                                && own.cover(holding, Removables.of(holding.removal(), run.host()))
                                        == Claims.Cover.CLEARED);
        return ended.map(Holding::key).collect(Collectors.toSet());
    }

    /** How many undeclared things each other workspace has applied. */
    public Map<String, Integer> foreign() {
        return foreign;
    }

    /** Returns the modules with the removals of this run among their resources. */
    public List<Desired> into(List<Desired> desired) {
        return removals.isEmpty()
                ? desired
                : new RemovalOrder(ledger, judged, first).merged(removals.values(), desired);
    }

    /**
     * The leftovers that this run was to prune and then had to keep, each with the reason.
     *
     * @param ran the resources that were changed
     */
    public Map<Holding, String> skipped(Set<ResourceId> ran, Facts facts) {
        Map<Holding, String> skipped = new LinkedHashMap<>();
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
    Map<String, Optional<Holding>> outcome() {
        Map<String, Optional<Holding>> outcome = new HashMap<>();
        for (String key : gone) {
            outcome.put(key, Optional.empty());
        }
        if (run.isWhole()) {
            for (String key : cleared) {
                outcome.put(key, Optional.empty());
            }
            for (Leftover leftover : judged) {
                Holding holding = leftover.holding();
                outcome.put(holding.key(), leftover.ends() ? Optional.empty() : Optional.of(holding.undeclared()));
            }
        }
        return outcome;
    }
}
