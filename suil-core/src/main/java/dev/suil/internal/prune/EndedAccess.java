package dev.suil.internal.prune;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.state.ledger.AccessRecord;
import dev.suil.internal.state.ledger.AccessRecord.Span;
import dev.suil.internal.state.ledger.Applied;
import dev.suil.internal.state.ledger.Ledger;
import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.state.ledger.Removables;
import dev.suil.internal.state.ledger.Revisions;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.types.account.GroupWithMembers;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.lines.AccessFiles;
import dev.suil.internal.types.removal.Removable;
import dev.suil.resource.Facts;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Keeps the host's {@link AccessRecord}, and finds the ended access that a checkout would give back without knowing it. */
public final class EndedAccess {

    private final Ledger ledger;
    private final List<Desired> desired;
    private final Claims claims;
    private final Circumstances run;
    private final AccessRecord stored;

    EndedAccess(Ledger ledger, List<Desired> desired, Claims claims, Circumstances run) {
        this.ledger = ledger;
        this.desired = desired;
        this.claims = claims;
        this.run = run;
        // A workspace that gets a name keeps its record.
        AccessRecord unnamed = ledger.access().get("");
        this.stored = ledger.access()
                .getOrDefault(
                        run.workspace(),
                        new AccessRecord(
                                ledger.latest().getOrDefault(run.workspace(), ""),
                                unnamed == null ? Map.of() : unnamed.grants()));
    }

    /**
     * The records of all workspaces after this run.
     *
     * @param staying the keys of the leftovers that still give access
     * @param succeeded false before the first change: an end is stored at once, a return only when it is done
     */
    Map<String, AccessRecord> recorded(Set<String> staying, boolean succeeded) {
        Revisions checkout = run.checkout();
        if (!checkout.hasCommit()) {
            return ledger.access();
        }
        Map<String, Span> spans = new TreeMap<>(stored.grants());
        Set<String> lasting = new HashSet<>();
        Set<String> named = new HashSet<>();
        for (LedgerEntry entry : ledger.entries()) {
            Applied applied = entry.applied();
            if (applied.workspace().isEmpty() || applied.workspace().equals(run.workspace())) {
                for (String grant : Grants.of(entry.key(), entry.removal(), run.host())) {
                    spans.putIfAbsent(grant, new Span(applied.module(), applied.revisions(), List.of(), false));
                    if (staying.contains(entry.key())) {
                        lasting.add(grant);
                    } else if (run.overrules(entry.name())) {
                        named.add(grant);
                    }
                }
            }
        }
        for (Claims.Tracked claim : claims.tracked().values()) {
            String module = claim.module().module();
            for (String grant : withDetails(claim)) {
                lasting.add(grant);
                Span span = spans.getOrDefault(grant, new Span(module, List.of(), List.of(), false));
                if (claim.module().touched() && (succeeded || !spans.containsKey(grant))) {
                    spans.put(
                            grant, span.declared(module, ledger.latest().getOrDefault(run.workspace(), ""), checkout));
                }
            }
        }
        spans.replaceAll((grant, span) -> lasting.contains(grant) || !decides(span.module())
                ? span
                : span.dropped(named.contains(grant), checkout));
        Map<String, AccessRecord> all = new TreeMap<>(ledger.access());
        all.put(run.workspace(), new AccessRecord(stored.unrecorded(), spans));
        return all;
    }

    /** Whether this run shows all that the checkout declares in the module. */
    private boolean decides(String name) {
        return !run.isOverridden()
                && desired.stream()
                        .filter(module -> module.module().equals(name))
                        .findFirst()
                        .map(module -> module.touched()
                                && module.late().stream()
                                        .allMatch(item -> item.problems().isEmpty()))
                        .orElseGet(run::isWhole);
    }

    /** The names of what {@code changes} would give back although the checkout lacks its end, by the revision of that end. */
    public Map<String, Set<String>> returning(List<PlannedResource> changes, Facts facts) {
        Set<ResourceId> changed = changes.stream().map(PlannedResource::id).collect(Collectors.toSet());
        Map<String, Set<String>> returning = new TreeMap<>();
        for (Claims.Tracked claim : claims.tracked().values()) {
            for (String grant : changed.contains(claim.item().id()) ? withDetails(claim) : List.<String>of()) {
                Span span = stored.grants().get(grant);
                if (span != null
                        && !span.mayReturn(run.checkout())
                        && !(grant.equals(claim.key())
                                && is(claim, removable -> removable.exists(facts) && !isClosed(removable, facts)))) {
                    returning
                            .computeIfAbsent(span.ended().get(span.ended().size() - 1), end -> new TreeSet<>())
                            .add(claim.name());
                }
            }
        }
        return returning;
    }

    /**
     * For a checkout that is behind the host: the names of what it would give back, and whose end no apply has recorded.
     * Those are closed accounts, and whatever is missing if the checkout is only an earlier state of what was applied
     * before the record began.
     */
    public List<String> unrecorded(Facts facts) {
        Map<String, LedgerEntry.Provenance> held = new HashMap<>();
        ledger.entries().forEach(entry -> held.put(entry.key(), entry.provenance()));
        boolean outdated = run.checkout().isOutdated(stored.unrecorded(), ledger.knownRevisions());
        return claims.tracked().values().stream()
                .filter(claim -> claim.module().touched()
                        && !grants(claim).stream()
                                .map(stored.grants()::get)
                                .allMatch(span -> span != null && span.isRevoked()))
                .filter(claim -> held.containsKey(claim.key())
                        ? held.get(claim.key()) == LedgerEntry.Provenance.CREATED
                                && is(claim, removable -> isClosed(removable, facts))
                        : outdated
                                && is(claim, removable -> removable.note(facts).isEmpty() || !removable.exists(facts)))
                .map(Claims.Tracked::name)
                .toList();
    }

    /** The names of the access rules that {@code changes} would rewrite, by the likely mistake that may have changed them. */
    public Map<String, Set<String>> suspectChanges(List<PlannedResource> changes) {
        Set<ResourceId> changed = changes.stream().map(PlannedResource::id).collect(Collectors.toSet());
        Map<String, Set<String>> suspectChanges = new TreeMap<>();
        for (LedgerEntry entry : changed.isEmpty() ? List.<LedgerEntry>of() : ledger.entries()) {
            Claims.Tracked claim = claims.tracked().get(entry.key());
            if (claim != null
                    && changed.contains(claim.item().id())
                    && !run.overrules(claim.name())
                    && is(
                            claim,
                            removable -> removable.givesAccess()
                                    || BuiltInResource.innermost(claim.item().applied()) instanceof GroupWithMembers
                                    || removable
                                            .wholePath()
                                            .filter(path -> AccessFiles.limits(path, ""))
                                            .isPresent())) {
                run.mistake(claim.module().module(), entry.applied().commit())
                        .ifPresent(mistake -> suspectChanges
                                .computeIfAbsent(mistake, any -> new TreeSet<>())
                                .add(claim.item().id().toString()));
            }
        }
        return suspectChanges;
    }

    private static boolean isClosed(Removable removable, Facts facts) {
        return removable.givesAccess() && removable.exists(facts) && !removable.givesAccess(facts);
    }

    /** False also if the facts do not tell. */
    private boolean is(Claims.Tracked claim, Predicate<Removable> test) {
        try {
            return test.test(Removables.of(claim.removal(), run.host()));
        } catch (PlanException | FactException e) {
            return false;
        }
    }

    private List<String> grants(Claims.Tracked claim) {
        return Grants.of(claim.key(), claim.removal(), run.host());
    }

    private List<String> withDetails(Claims.Tracked claim) {
        List<String> all = new ArrayList<>(grants(claim));
        all.addAll(Grants.details(claim));
        return all;
    }
}
