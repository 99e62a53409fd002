package dev.suil.internal.prune;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.state.ledger.Ledger;
import dev.suil.internal.state.ledger.LedgerChange;
import dev.suil.internal.state.ledger.LedgerChange.Before;
import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.file.Downloads;
import dev.suil.internal.types.file.FileRemoval;
import dev.suil.internal.types.file.PathNote;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.removal.ScriptedObject;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Works out what each change of a plan means for the ledger. */
public final class LedgerChanges {
    private final Bookkeeper bookkeeper;
    private final EndedEntries ended;
    private final List<Desired> desired;
    private final Map<String, Claims.Tracked> declared;
    private final Map<ResourceId, Resource> applied = new HashMap<>();
    private final IdentityHashMap<DeclaredResource, List<Claims.Tracked>> tracked = new IdentityHashMap<>();

    public LedgerChanges(Bookkeeper bookkeeper, Leftovers leftovers, List<Desired> desired) {
        this.bookkeeper = bookkeeper;
        this.ended = leftovers.endedEntries();
        this.desired = desired;
        this.declared = new Claims(desired).tracked();
        desired.forEach(module -> module.resources().forEach(item -> applied.putIfAbsent(item.id(), item.applied())));
    }

    /** The facts that tell what the host has of the objects of {@code resource}. */
    public Set<Fact<?, ?>> reads(PlannedResource resource) {
        Set<Fact<?, ?>> reads = new LinkedHashSet<>();
        tracked(resource).forEach(claim -> reads.addAll(bookkeeper.reads(claim)));
        download(resource).ifPresent(reads::add);
        return reads;
    }

    /** Those {@link #reads} of a whole plan that its resources do not read themselves. */
    public Set<Fact<?, ?>> moreReads(Stream<PlannedResource> resources) {
        Set<Fact<?, ?>> more = new LinkedHashSet<>();
        resources.forEach(resource -> {
            Set<Fact<?, ?>> reads = reads(resource);
            reads.removeAll(resource.reads());
            more.addAll(reads);
        });
        return more;
    }

    /** Those {@link #reads} that any earlier change can affect. They are read again just before the resource's change. */
    public Set<Fact<?, ?>> readsAtItsTurn(PlannedResource resource) {
        return tracked(resource).stream()
                .map(bookkeeper::removable)
                .filter(ScriptedObject.class::isInstance)
                .flatMap(removable -> removable.reads().stream())
                .collect(Collectors.toSet());
    }

    /** Whether only the host knows what the change writes. It must then be read before anything else can touch it. */
    public boolean isUnpredictable(PlannedResource resource) {
        return download(resource).isPresent()
                || tracked(resource).stream()
                        .anyMatch(claim ->
                                bookkeeper.removable(claim) instanceof FileRemoval file && file.acceptsOthers());
    }

    /**
     * The meaning of changes that are about to be sent together.
     *
     * @param facts those that their plans rest on
     */
    public Map<ResourceId, LedgerChange> expected(List<PlannedResource> resources, Facts facts) {
        Map<ResourceId, LedgerChange> changes = new HashMap<>();
        Facts then = facts;
        for (PlannedResource resource : resources) {
            Map<String, Before> before = new HashMap<>();
            tracked(resource).forEach(claim -> before.put(claim.key(), bookkeeper.before(claim, facts)));
            Map<Fact<?, ?>, Object> after = predicted(resource, then);
            then = then.with(after);
            Map<String, String> downloads = downloads(resource, digest -> "");
            changes.put(
                    resource.id(),
                    new LedgerChange(
                            added(resource, before, then, downloads),
                            ended.by(resource.declared().resource(), claims(resource)),
                            before,
                            after,
                            downloads));
        }
        return changes;
    }

    /**
     * The meaning of a change that has ended. Unless it is done, only the objects that may differ from before count.
     *
     * @param facts with its {@link #reads}, read just after it
     */
    public LedgerChange observed(PlannedResource resource, LedgerChange expected, boolean done, Facts facts) {
        Map<String, Before> before = new HashMap<>(expected.before());
        if (!done) {
            for (Claims.Tracked claim : tracked(resource)) {
                Before now = bookkeeper.before(claim, facts);
                if (now.how() != LedgerEntry.Provenance.UNKNOWN) {
                    before.remove(claim.key(), now);
                }
            }
        }
        Map<Fact<?, ?>, Object> after = new HashMap<>();
        reads(resource).forEach(fact -> after.put(fact, facts.get(fact)));
        Map<String, String> downloads = done
                ? downloads(
                        resource, digest -> PathNote.digest(facts.get(digest).sha256()))
                : Map.of();
        return new LedgerChange(
                added(resource, before, facts, downloads),
                done ? expected.ended() : Set.of(),
                before,
                after,
                downloads);
    }

    /** The fact with the digest of the file that a change downloads without a checksum. */
    private static Optional<Fact<FileKey, FileState>> download(PlannedResource resource) {
        return Downloads.digestOf(resource.declared().resource())
                .filter(any ->
                        resource.changes().stream().anyMatch(change -> change.aspect() == StepChange.Aspect.CONTENT));
    }

    private Map<String, String> downloads(PlannedResource resource, Function<Fact<FileKey, FileState>, String> digest) {
        Map<String, String> downloads = new HashMap<>();
        download(resource)
                .ifPresent(fact -> tracked(resource).forEach(claim -> downloads.put(claim.key(), digest.apply(fact))));
        return downloads;
    }

    private Ledger added(
            PlannedResource resource, Map<String, Before> before, Facts after, Map<String, String> downloads) {
        List<LedgerEntry> entries = new ArrayList<>();
        for (Claims.Tracked claim : tracked(resource)) {
            Optional.ofNullable(before.get(claim.key()))
                    .ifPresent(was -> entries.add(bookkeeper.changed(claim, was, after, downloads.get(claim.key()))));
        }
        return bookkeeper.ledger(entries, desired);
    }

    private Map<Fact<?, ?>, Object> predicted(PlannedResource resource, Facts facts) {
        Resource wanted =
                applied.getOrDefault(resource.id(), resource.declared().resource());
        Map<Fact<?, ?>, Object> predicted = new HashMap<>();
        try {
            predicted.putAll(
                    wanted instanceof BuiltInResource own
                            ? own.work(facts, false).predicted()
                            : wanted.plan(facts, false).predicted());
        } catch (PlanException | FactException e) {
            // Without a prediction, the object does not look as suil left it, so pruning only lists it.
        }
        predicted.keySet().retainAll(resource.reads());
        return predicted;
    }

    /** Of several resources that claim one object, the same one speaks for it as at the end of an apply. */
    private List<Claims.Tracked> tracked(PlannedResource resource) {
        return tracked.computeIfAbsent(
                resource.declared(),
                any -> claims(resource).tracked().keySet().stream()
                        .flatMap(key -> Stream.ofNullable(declared.get(key)))
                        .toList());
    }

    private static Claims claims(PlannedResource resource) {
        Desired.Item item =
                new Desired.Item(resource.declared(), resource.declared().resource());
        return new Claims(List.of(new Desired("", List.of(item), Map.of(), true, false)));
    }
}
