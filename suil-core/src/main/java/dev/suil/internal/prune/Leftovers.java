package dev.suil.internal.prune;

import dev.suil.internal.plan.Desired;
import dev.suil.internal.text.Messages;
import dev.suil.internal.types.base.Check;
import dev.suil.internal.types.base.RealPaths;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.PlanException;
import dev.suil.resource.Removal;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the things that a host remembers and the data no longer declares, and decides what becomes of each. */
public final class Leftovers {

    private final Ledger ledger;
    private final Claims claims;
    private final Circumstances run;
    private final Set<String> modules = new HashSet<>();

    /** In the order of their removal. */
    private final List<Candidate> candidates = new ArrayList<>();

    /** The keys of things that a declared resource deals with. */
    private final Set<String> cleared = new HashSet<>();

    private final Map<String, Integer> foreign = new TreeMap<>();
    private final List<Leftover> judged = new ArrayList<>();
    private final Set<String> gone = new HashSet<>();
    private final Map<String, Removing> removals = new LinkedHashMap<>();
    private final Set<String> first = new HashSet<>();

    private record Candidate(Holding holding, Removable thing, Claims.Cover cover, Inquiry inquiry) {}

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
            candidates.sort(Comparator.comparing(Leftovers::folder, Comparator.nullsFirst(Comparator.reverseOrder())));
        }
    }

    /** The path of a folder, which goes after everything in it; null for other things. */
    private static @Nullable String folder(Candidate candidate) {
        return candidate.holding.removal().kind().equals("directory")
                ? candidate.thing.wholePath().orElse(null)
                : null;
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
        } else {
            boolean touched =
                    holding.beginning() == Holding.Beginning.CREATED || holding.beginning() == Holding.Beginning.CHANGED;
            boolean deep = touched && cover != Claims.Cover.HIDDEN && (!thing.isCostly() || run.prunes());
            candidates.add(new Candidate(holding, thing, cover, new Inquiry(holding.removal(), deep, folders(thing))));
        }
    }

    /** The folder of a path and those of its namesakes, if it has any. */
    private List<String> folders(Removable thing) {
        List<String> namesakes = thing.wholePath().map(claims::namesakes).orElse(List.of());
        return namesakes.isEmpty()
                ? List.of()
                : Stream.concat(thing.wholePath().stream(), namesakes.stream()).map(Check::parent).toList();
    }

    /** The facts that {@link #judge} needs, in one set for each leftover. */
    public List<Set<Fact<?, ?>>> reads() {
        return candidates.stream().map(candidate -> candidate.inquiry.reads(candidate.thing)).toList();
    }

    /** What the next run will have to read too. */
    public List<Inquiry> expected() {
        return candidates.stream()
                .filter(candidate -> !gone.contains(candidate.holding.key()))
                .map(Candidate::inquiry)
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
        for (Candidate candidate : candidates) {
            Holding holding = candidate.holding;
            Optional<String> doubt = doubt(candidate, facts);
            doubt.ifPresent(why -> doubts.put(holding.key(), why));
            if (doubt.isEmpty() && holding.beginning() == Holding.Beginning.CREATED) {
                going.add(holding.key());
            }
        }
        Set<String> declared = claims.keys();
        Facts then = facts;
        for (Candidate candidate : candidates) {
            Holding holding = candidate.holding;
            boolean created = holding.beginning() == Holding.Beginning.CREATED;
            Past past = new Past(created ? null : holding.found(), holding.left(), going, declared);
            Optional<Leftover> leftover = judge(candidate, past, doubts.get(holding.key()), then);
            if (leftover.isEmpty()) {
                gone.add(holding.key());
                continue;
            }
            judged.add(leftover.get());
            Verdict verdict = leftover.get().verdict();
            if (verdict.changes()) {
                then = then.with(verdict.plan().predicted());
                if (leftover.get().pruned()) {
                    removals.put(holding.key(), new Removing(holding, candidate.thing, past));
                }
                if (candidate.thing.goesFirst() || candidate.cover == Claims.Cover.IN_THE_WAY) {
                    first.add(holding.key());
                }
            }
        }
        candidates.stream().filter(candidate -> removals.containsKey(candidate.holding.key())).forEach(this::emptyFirst);
        return judged.stream()
                .filter(Leftover::listed)
                .sorted(Comparator.comparing(leftover -> !leftover.givesAccess()))
                .toList();
    }

    /** If a folder and its content are not in one place of the plan, both go before the first module. */
    private void emptyFirst(Candidate folder) {
        String path = folder(folder);
        if (path == null) {
            return;
        }
        List<Holding> content = removals.values().stream()
                .filter(removal -> removal.thing().wholePath().orElse("").startsWith(path + "/"))
                .map(Removing::holding)
                .toList();
        String module = folder.holding.applied().module();
        if (first.contains(folder.holding.key())
                || content.stream().anyMatch(holding -> !holding.applied().module().equals(module))) {
            first.add(folder.holding.key());
            content.forEach(holding -> first.add(holding.key()));
        }
    }

    /** Empty if the thing no longer exists. */
    private Optional<Leftover> judge(Candidate candidate, Past past, @Nullable String doubt, Facts facts) {
        Holding holding = candidate.holding;
        Removable thing = candidate.thing;
        if (holding.removal().equals(Removal.IMPOSSIBLE)) {
            return holding.beginning() == Holding.Beginning.FOUND || holding.doubt().equals(Holding.UNFINISHED)
                    ? Optional.empty()
                    : Optional.of(new Leftover(
                            holding, thing, Verdict.DONE, true, run.isWhole(), Messages.text("Removables.impossible")));
        } else if (!candidate.inquiry.reads(thing).stream().allMatch(facts::has)) {
            return Optional.of(kept(candidate, Messages.text("Leftovers.unreadable")));
        }
        String note;
        try {
            Optional<String> exists = thing.note(facts);
            if (exists.isEmpty() || !thing.exists(facts)) {
                return Optional.empty();
            }
            note = exists.get();
        } catch (PlanException e) {
            return Optional.of(kept(candidate, String.valueOf(e.getMessage())));
        }
        if (doubt != null) {
            return Optional.of(kept(candidate, doubt));
        }
        boolean pruned = run.isWhole() && (run.prunes() || isRevoked(holding));
        if (holding.beginning() == Holding.Beginning.FOUND || note.equals(past.found())) {
            if (thing.wholePath().isPresent() && !holding.name().equals(holding.resource()) && !thing.staysListed()) {
                return Optional.empty(); // a file or folder that its resource would only have created if it was missing
            }
            String found = Messages.text("Leftovers.asFound");
            return Optional.of(
                    thing.staysListed() || holding.removal().access()
                            ? kept(candidate, found)
                            : new Leftover(holding, thing, Verdict.DONE, true, pruned, found));
        }
        if (!candidate.inquiry.deep()) {
            return Optional.of(new Leftover(holding, thing, Verdict.DONE, true, false, ""));
        }
        return new Removing(holding, thing, past)
                .verdict(facts)
                .map(verdict -> new Leftover(holding, thing, verdict, true, pruned, Messages.text("Leftovers.nothing")));
    }

    private Leftover kept(Candidate candidate, String why) {
        Holding holding = candidate.holding;
        return new Leftover(
                holding.doubt().isEmpty() && run.isNarrowed(holding.applied().module())
                        ? holding.doubted(Holding.LOOKUP)
                        : holding,
                candidate.thing,
                Verdict.keep(why),
                candidate.cover != Claims.Cover.HIDDEN,
                false,
                "");
    }

    private boolean isRevoked(Holding holding) {
        return holding.removal().revoked() && claims.declares(holding.resource());
    }

    /** Why the thing is only listed, whatever it is. */
    private Optional<String> doubt(Candidate candidate, Facts facts) {
        Holding holding = candidate.holding;
        Applied applied = holding.applied();
        if (candidate.cover == Claims.Cover.HIDDEN || candidate.cover == Claims.Cover.USED || isAlias(candidate, facts)) {
            return Optional.of(Messages.text("Leftovers.used"));
        } else if (holding.beginning() == Holding.Beginning.UNKNOWN) {
            return Optional.of(Messages.text("Leftovers.unknown"));
        } else if (!applied.workspace().equals(run.workspace()) && !isRevoked(holding)) {
            return Optional.of(Messages.text("Leftovers.unnamed"));
        } else if (!applied.node().equals(run.host().name())) {
            return Optional.of(Messages.text("Leftovers.otherNode", applied.node()));
        } else if (!holding.others().isEmpty()) {
            return Optional.of(Messages.text("Leftovers.shared", String.join(", ", holding.others())));
        } else if (holding.doubt().equals(Holding.ONCE)) {
            return Optional.of(Messages.text("Leftovers.once"));
        } else if (holding.doubt().equals(Holding.UNFINISHED)) {
            return Optional.of(Messages.text("Leftovers.unfinished"));
        } else if (!holding.doubt().isEmpty() || run.isNarrowed(applied.module())) {
            return Optional.of(Messages.text("Leftovers.lookup"));
        } else if (run.isOverridden()) {
            return Optional.of(Messages.text("Leftovers.overridden"));
        }
        return doubt(applied);
    }

    private Optional<String> doubt(Applied applied) {
        List<String> nullFacts = new ArrayList<>(run.nullFacts(applied.module()));
        nullFacts.removeAll(applied.nullFacts());
        // A module without code also loses the modules that it required.
        List<String> dataOnly = new ArrayList<>(run.dataOnly());
        dataOnly.removeAll(applied.dataOnly());
        if (!nullFacts.isEmpty()) {
            return Optional.of(Messages.text("Leftovers.nullFact", nullFacts.get(0)));
        } else if (!dataOnly.isEmpty() && !modules.contains(applied.module())) {
            return Optional.of(Messages.text("Leftovers.dataOnly", dataOnly.get(0)));
        } else if (!applied.commit().isEmpty() && !run.contains(applied.commit())) {
            String commit = applied.commit();
            return Optional.of(Messages.text("Leftovers.commit", commit.substring(0, Math.min(7, commit.length()))));
        }
        return Optional.empty();
    }

    private static boolean isAlias(Candidate candidate, Facts facts) {
        List<String> real = candidate.inquiry.folders().stream()
                .map(RealPaths::of)
                .filter(facts::has)
                .map(fact -> facts.get(fact).real())
                .toList();
        return !real.isEmpty() && real.lastIndexOf(real.get(0)) > 0;
    }

    /** How many undeclared things each other workspace has applied. */
    public Map<String, Integer> foreign() {
        return foreign;
    }

    /** Returns the modules with the removals of this run among their resources. */
    public List<Desired> into(List<Desired> desired) {
        return removals.isEmpty() ? desired : new RemovalOrder(ledger, judged, first).merged(removals.values(), desired);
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
