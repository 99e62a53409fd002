package dev.suil.internal.prune;

import dev.suil.internal.plan.Desired;
import dev.suil.internal.types.file.FileRemoval;
import dev.suil.internal.types.removal.Removable;
import dev.suil.plan.PlannedResource;
import dev.suil.resource.Fact;
import dev.suil.resource.FactException;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.PlanException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Keeps the ledger of a host up to date during one run. */
public final class Bookkeeper {

    /** Stands for what suil left, if the apply did not record it. No thing looks like this. */
    private static final String UNRECORDED = "unrecorded";

    private final Ledger stored;
    private final Circumstances run;
    private final Map<String, Holding> before = new LinkedHashMap<>();

    /** For each thing whose resource was changed, what the host had just before. */
    private final Map<String, Sighting> seen = new HashMap<>();

    /** The keys of the leftovers whose removal has run. */
    private final Set<String> pruned = new HashSet<>();

    /** @param note empty unless the thing existed */
    private record Sighting(Holding.Beginning how, String note) {}

    public Bookkeeper(Ledger stored, Circumstances run) {
        this.stored = stored;
        this.run = run;
        for (Holding holding : stored.holdings()) {
            before.put(holding.key(), holding);
        }
    }

    /** The facts that tell who created the things of these resources, and that the resources do not read themselves. */
    public Set<Fact<?, ?>> moreReads(List<PlannedResource> resources) {
        Set<Fact<?, ?>> reads = new LinkedHashSet<>();
        for (PlannedResource resource : resources) {
            Set<Fact<?, ?>> own = resource.reads();
            for (Claims.Tracked claim : tracked(resource)) {
                thing(claim).reads().stream()
                        .filter(fact -> !own.contains(fact))
                        .forEach(reads::add);
            }
        }
        return reads;
    }

    /** Call this just before resources are changed, with the facts that their plans rest on. */
    public void changing(List<PlannedResource> resources, Facts facts) {
        see(resources, facts, seen);
        for (PlannedResource resource : resources) {
            if (resource.declared().resource() instanceof Removing removal) {
                pruned.add(removal.holding().key());
            }
        }
    }

    /** The leftovers that the plan said it would prune, and that the run then had to keep, each with the reason. */
    public Map<Holding, String> skipped(Leftovers leftovers, Facts facts) {
        return leftovers.skipped(pruned, facts);
    }

    private void see(List<PlannedResource> resources, Facts facts, Map<String, Sighting> into) {
        for (PlannedResource resource : resources) {
            for (Claims.Tracked claim : tracked(resource)) {
                into.putIfAbsent(claim.key(), sighting(thing(claim), facts));
            }
        }
    }

    private static Collection<Claims.Tracked> tracked(PlannedResource resource) {
        Desired.Item item =
                new Desired.Item(resource.declared(), resource.declared().resource());
        return new Claims(List.of(new Desired("", List.of(item), Map.of(), true, false)))
                .tracked()
                .values();
    }

    private Removable thing(Claims.Tracked claim) {
        return Removables.of(claim.removal(), run.host());
    }

    private static Sighting sighting(Removable thing, Facts facts) {
        try {
            return thing.note(facts)
                    .map(note -> new Sighting(Holding.Beginning.CHANGED, note))
                    .orElse(new Sighting(Holding.Beginning.CREATED, ""));
        } catch (PlanException | FactException e) {
            return new Sighting(Holding.Beginning.UNKNOWN, "");
        }
    }

    /** The ledger to store before the first change. It holds if the apply never records its end. */
    public Ledger started(List<Desired> desired, List<PlannedResource> planned, Facts facts) {
        Map<String, Sighting> expected = new HashMap<>();
        see(planned, facts, expected);
        Map<String, Holding> holdings = new LinkedHashMap<>(before);
        Map<String, Applied> modules = new HashMap<>();
        for (Claims.Tracked claim : new Claims(desired).tracked().values()) {
            Sighting sighting = expected.get(claim.key());
            if (sighting != null) {
                Holding holding = unfinished(claim, sighting, applied(claim.module(), run.commit(), modules));
                // The digest of a file proves that suil wrote it. Of other things, only the end of the apply does.
                boolean sure = before.containsKey(claim.key())
                        || claim.removal().kind().equals("file");
                holdings.put(claim.key(), sure ? holding : holding.doubted(Holding.UNFINISHED));
            }
        }
        return ledger(holdings.values(), desired);
    }

    /**
     * The ledger to store after an apply that failed or was interrupted. It makes no leftovers.
     *
     * @param facts only {@link #moreReads} were read after the changes
     */
    public Ledger failed(List<Desired> desired, Facts facts) {
        Map<String, Holding> holdings = new LinkedHashMap<>(before);
        Map<String, Applied> modules = new HashMap<>();
        for (Claims.Tracked claim : new Claims(desired).tracked().values()) {
            Sighting sighting = seen.get(claim.key());
            if (sighting != null) {
                Holding holding = unfinished(claim, sighting, applied(claim.module(), run.commit(), modules));
                // No later apply can tell which part of such a thing is suil's.
                boolean records = claim.removal().kind().equals("tree")
                        || thing(claim).acceptsOthers() && holding.left().isEmpty();
                boolean written = records && !sighting.note.equals(left(claim, "", facts));
                holdings.put(claim.key(), written ? holding.leaving(left(claim, holding.left(), facts)) : holding);
            }
        }
        return ledger(holdings.values(), desired);
    }

    /**
     * The ledger to store once the host matches its data.
     *
     * @param commit empty if the result is only compared
     */
    public Ledger succeeded(List<Desired> desired, Facts facts, Leftovers leftovers, String commit) {
        Map<String, Claims.Tracked> declared = new Claims(desired).tracked();
        Map<String, Optional<Holding>> outcome = leftovers.outcome();
        skipped(leftovers, facts).keySet().forEach(kept -> outcome.put(kept.key(), Optional.of(kept.undeclared())));
        Map<String, Applied> modules = new HashMap<>();
        Map<String, Holding> holdings = new LinkedHashMap<>();
        for (Claims.Tracked claim : declared.values()) {
            if (claim.module().touched()) {
                Holding holding = holding(claim, seen.get(claim.key()), applied(claim.module(), commit, modules));
                holdings.put(claim.key(), holding.leaving(left(claim, holding.left(), facts)));
            } else if (before.containsKey(claim.key())) {
                holdings.put(claim.key(), before.get(claim.key()));
            }
        }
        // Pruning starts at the end, so an old leftover goes while its server still runs.
        for (Holding holding : before.values()) {
            if (!declared.containsKey(holding.key())) {
                outcome.getOrDefault(holding.key(), Optional.of(released(holding)))
                        .ifPresent(kept -> holdings.put(kept.key(), kept));
            }
        }
        // Two workspaces on one host would otherwise reorder each other's things in every run.
        boolean shared = holdings.keySet().equals(before.keySet())
                && !leftovers.foreign().isEmpty();
        return ledger(shared ? before.keySet().stream().map(holdings::get).toList() : holdings.values(), desired);
    }

    /** The stored ledger without some things. */
    public Ledger without(Set<String> keys) {
        return ledger(
                before.values().stream()
                        .filter(holding -> !keys.contains(holding.key()))
                        .toList(),
                List.of());
    }

    /** Takes this workspace off a thing that another one applied last. */
    private Holding released(Holding holding) {
        return run.isWhole() && holding.others().contains(run.workspace())
                ? holding.sharedWith(holding.others().stream()
                        .filter(other -> !other.equals(run.workspace()))
                        .toList())
                : holding;
    }

    private Applied applied(Desired module, String commit, Map<String, Applied> known) {
        return known.computeIfAbsent(
                module.module(),
                name -> new Applied(
                        name, run.workspace(), run.host().name(), commit, run.nullFacts(name), run.dataOnly()));
    }

    /** @param sighting null if the resource was not changed */
    private Holding holding(Claims.Tracked claim, @Nullable Sighting sighting, Applied applied) {
        String resource = claim.item().id().toString();
        Holding old = earlier(claim);
        Set<String> others = new TreeSet<>();
        if (old != null) {
            others.addAll(old.others());
            others.add(old.applied().workspace());
            others.removeAll(List.of("", run.workspace()));
        }
        Holding.Beginning beginning = old != null ? old.beginning() : beginningOfPart(resource);
        Holding holding = new Holding(
                claim.key(),
                resource,
                claim.name(),
                claim.removal(),
                claim.item().declared().notifies(),
                applied,
                beginning,
                old == null ? "" : old.found(),
                old == null ? "" : old.left(),
                List.copyOf(others),
                claim.item().declared().once() ? Holding.ONCE : "",
                false);
        boolean created = sighting != null && sighting.how == Holding.Beginning.CREATED;
        return sighting != null && (created || beginning == Holding.Beginning.FOUND)
                ? (created ? holding.leaving("") : holding).begun(sighting.how, sighting.note)
                : holding;
    }

    /** If an apply does not succeed, a file may still or again have the content that suil wrote before. */
    private Holding unfinished(Claims.Tracked claim, Sighting sighting, Applied applied) {
        Holding holding = holding(claim, sighting, applied);
        Holding old = before.get(claim.key());
        return old != null
                        && holding.left().isEmpty()
                        && Removables.of(old.removal(), run.host()) instanceof FileRemoval file
                        && file.part() == FileRemoval.Part.CONTENT
                ? holding.leaving(file.written())
                : holding;
    }

    /** A file, link or folder that takes the place of another one continues its past. */
    private @Nullable Holding earlier(Claims.Tracked claim) {
        Holding same = before.get(claim.key());
        if (same != null || !Claims.OF_ONE_TYPE.contains(claim.removal().kind())) {
            return same;
        }
        for (String kind : Claims.OF_ONE_TYPE) {
            Holding other = before.get(kind + " " + claim.removal().arguments().get(0));
            if (other != null) {
                return other.leaving("");
            }
        }
        return null;
    }

    /** An older state has only the id of the resource, and cannot say who made its parts. */
    private Holding.Beginning beginningOfPart(String resource) {
        Holding whole = before.get(resource);
        return whole != null && whole.applied().node().isEmpty() ? Holding.Beginning.UNKNOWN : Holding.Beginning.FOUND;
    }

    /** Only what matches the data counts as left by suil: an optional resource may have failed. */
    private String left(Claims.Tracked claim, String earlier, Facts facts) {
        Removable thing = thing(claim);
        Sighting sighting = seen.get(claim.key());
        if (thing.acceptsOthers() && sighting == null) {
            return earlier;
        }
        boolean untouched = thing.acceptsOthers() && sighting != null && sighting.note.equals(earlier);
        if (thing.acceptsOthers() && sighting != null && !untouched && isUnrecorded(claim.key(), sighting)) {
            return UNRECORDED;
        }
        try {
            String now = thing.left(untouched ? "" : earlier, facts);
            return now.equals(earlier)
                            || !claim.item().declared().optional()
                            || claim.item()
                                    .applied()
                                    .plan(facts, false)
                                    .operations()
                                    .isEmpty()
                    ? now
                    : earlier;
        } catch (PlanException | FactException e) {
            return earlier;
        }
    }

    /** Whether an earlier apply has changed the thing without recording the result, so that others may have too. */
    private boolean isUnrecorded(String key, Sighting sighting) {
        Holding old = before.get(key);
        return old != null
                && old.beginning() != Holding.Beginning.FOUND
                && old.left().isEmpty()
                && sighting.how != Holding.Beginning.CREATED
                && !sighting.note.equals(old.found());
    }

    private Ledger ledger(Collection<Holding> holdings, List<Desired> desired) {
        Map<String, Desired> modules = new HashMap<>();
        for (Desired module : desired) {
            modules.put(module.module(), module);
        }
        Map<String, String> handlers = new TreeMap<>();
        for (Holding holding : holdings) {
            Desired module = modules.get(holding.applied().module());
            for (String notify : holding.notifies()) {
                String name = holding.applied().module() + "/" + notify;
                Desired.Handler own = module == null ? null : module.handlers().get(notify);
                if (own == null || holding.leftover() || module == null || !module.touched()) {
                    Optional.ofNullable(stored.handlers().get(name))
                            .ifPresent(script -> handlers.putIfAbsent(name, script));
                } else if (isPlain(own) && !isOfRemoval(module, notify)) {
                    handlers.put(name, own.shown().script());
                }
            }
        }
        return new Ledger(List.copyOf(holdings), handlers);
    }

    private static boolean isOfRemoval(Desired module, String notify) {
        return module.resources().stream()
                .noneMatch(
                        item -> !Removing.is(item) && item.declared().notifies().contains(notify));
    }

    /** Whether its script is all of it. A handler with input may hold a secret. */
    private static boolean isPlain(Desired.Handler handler) {
        Operation applied = handler.applied();
        return applied.input() == null
                && applied.user() == null
                && applied.script().equals(handler.shown().script());
    }
}
