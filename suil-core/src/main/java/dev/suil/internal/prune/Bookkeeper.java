package dev.suil.internal.prune;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.state.ledger.AccessRecord;
import dev.suil.internal.state.ledger.Applied;
import dev.suil.internal.state.ledger.Ledger;
import dev.suil.internal.state.ledger.LedgerChange;
import dev.suil.internal.state.ledger.LedgerChange.Before;
import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.state.ledger.RecordedFields;
import dev.suil.internal.state.ledger.Removables;
import dev.suil.internal.state.ledger.ResolvedPaths;
import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.Replaced;
import dev.suil.internal.types.file.Downloads;
import dev.suil.internal.types.file.FileRemoval;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.packages.PackageRemoval;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.ScriptedObject;
import dev.suil.internal.types.source.ArchiveRemoval;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes how a host is to remember the declared objects, from its stored ledger and the changes of an apply. */
public final class Bookkeeper {

    /** Stands for what suil left, if the apply did not record it. No object looks like this. */
    private static final String UNRECORDED = "unrecorded";

    private final Ledger stored;
    private final Map<String, LedgerEntry> inherited;
    private final Circumstances run;
    private final Set<String> ofJob;
    private final Map<String, LedgerEntry> before = new LinkedHashMap<>();
    private final Map<String, Applied> modules = new HashMap<>();
    private final Lazy<Boolean> hasStranger;

    /** @param inherited the records of objects that have another key now, by that key */
    public Bookkeeper(Ledger stored, Map<String, LedgerEntry> inherited, Circumstances run) {
        this.stored = stored;
        this.inherited = inherited;
        this.run = run;
        this.ofJob = run.addedByJob();
        this.hasStranger = new Lazy<>(() -> new Ownership(run).hasStranger(stored, run.modules()));
        for (LedgerEntry entry : stored.entries()) {
            before.put(entry.key(), entry);
        }
    }

    Removable removable(Claims.Tracked claim) {
        return Removables.of(claim.removal(), run.host());
    }

    /** The facts of {@link #before}. */
    Set<Fact<?, ?>> reads(Claims.Tracked claim) {
        Set<Fact<?, ?>> reads = new HashSet<>(removable(claim).reads());
        reads.addAll(resolved(claim).reads());
        return reads;
    }

    /** What the host has of an object that is about to change. */
    Before before(Claims.Tracked claim, Facts facts) {
        Removable removable = removable(claim);
        String real = ResolvedPaths.now(claim.removal(), removable, facts);
        return Before.of(removable, facts, real, resolved(claim).isOther(real, facts));
    }

    private ResolvedPaths resolved(Claims.Tracked claim) {
        LedgerEntry old = earlier(claim);
        return old == null ? ResolvedPaths.NONE : old.resolved();
    }

    /**
     * The ledger to store once the host matches its data.
     *
     * @param changes the changes that took effect, in order
     * @param skipped the leftovers that the run was to prune and had to keep
     */
    public Ledger succeeded(
            List<Desired> desired,
            Facts facts,
            Leftovers leftovers,
            List<LedgerChange> changes,
            Set<LedgerEntry> skipped) {
        Map<String, Before> seen = new HashMap<>();
        Map<Fact<?, ?>, Object> written = new HashMap<>();
        Map<String, String> downloads = new HashMap<>();
        for (LedgerChange change : changes) {
            downloads.putAll(change.downloads());
            change.before()
                    .forEach((key, was) ->
                            seen.merge(key, was, (first, next) -> first.real().equals(next.real()) ? first : next));
            written.putAll(change.after());
        }
        // The last reading can include what others wrote during the apply.
        Facts own = facts.with(written);
        Claims claims = new Claims(desired);
        Map<String, Claims.Tracked> declared = claims.tracked();
        Map<String, Optional<LedgerEntry>> outcome = leftovers.outcome();
        skipped.forEach(kept -> outcome.put(kept.key(), Optional.of(kept.undeclared(run.host(), run.adoptsAccess()))));
        List<String> replaced = declared.values().stream()
                .filter(claim -> seen.containsKey(claim.key()))
                .filter(claim -> Replaced.TYPES.contains(claim.item().id().type()))
                .map(claim -> (isOfArchive(claim)
                                ? claim.removal().arguments().get(0)
                                : claim.item().id().name()) + "/")
                .toList();
        Map<String, LedgerEntry> entries = new LinkedHashMap<>();
        for (Claims.Tracked claim : declared.values()) {
            if (claim.module().touched()) {
                LedgerEntry entry = entry(claim, seen.get(claim.key()), downloads.get(claim.key()));
                Before was = seen.get(claim.key());
                if (was != null && isBelow(replaced, claim) && isOverwritten(entry, was)) {
                    // The path is the same, but what suil found first belongs to the old content of the folder.
                    entry = entry.withProvenance(was.how(), was.note());
                }
                entries.put(claim.key(), entry.leaving(left(claim, seen.get(claim.key()), entry, facts, own)));
            } else if (before.containsKey(claim.key())) {
                entries.put(claim.key(), before.get(claim.key()));
            }
        }
        // Pruning starts at the end, so an old leftover goes while its server still runs.
        for (LedgerEntry entry : before.values()) {
            if (!declared.containsKey(entry.key())) {
                outcome.getOrDefault(entry.key(), Optional.of(released(entry)))
                        .ifPresent(kept -> entries.put(kept.key(), kept));
            }
        }
        // Two workspaces on one host would otherwise reorder each other's objects in every run.
        boolean shared = entries.keySet().equals(before.keySet()) && leftovers.sharesHost();
        return applied(ledger(
                        shared ? before.keySet().stream().map(entries::get).toList() : entries.values(), desired)
                .withAccess(new EndedAccess(stored, desired, claims, run).recorded(leftovers.stillOpen(), true)));
    }

    /** Whether it is an archive's part of a shared folder. The host lists its files, also from the time when it was alone. */
    private static boolean isOfArchive(Claims.Tracked claim) {
        return claim.removal().kind().equals(ArchiveRemoval.KIND);
    }

    /** A file that suil created can outlast the new content of its folder. */
    private boolean isOverwritten(LedgerEntry entry, Before was) {
        LedgerEntry old = before.get(entry.key());
        return entry.provenance() == LedgerEntry.Provenance.CHANGED
                || old != null
                        && Removables.of(old.removal(), run.host()) instanceof FileRemoval file
                        && file.part() == FileRemoval.Part.CONTENT
                        && !was.note().endsWith(old.written());
    }

    private boolean isBelow(List<String> folders, Claims.Tracked claim) {
        List<String> arguments = claim.removal().arguments();
        return !arguments.isEmpty()
                && folders.stream().anyMatch(arguments.get(0)::startsWith)
                && !claim.removal().access()
                && !removable(claim).givesAccess();
    }

    /** The stored ledger with the access that the apply is about to end, so that a failed or killed apply leaves that too. */
    public Ledger started(Leftovers leftovers) {
        return stored.withAccess(leftovers.endedAccess().recorded(leftovers.stillOpen(), false));
    }

    /** Returns {@code ledger} with this run's revision as the last one of its workspace. */
    public Ledger applied(Ledger ledger) {
        Map<String, String> latest = new TreeMap<>(stored.latest());
        if (run.isWhole() && !run.workspace().isEmpty()) {
            latest.put(run.workspace(), run.checkout().applied(latest.getOrDefault(run.workspace(), "")));
            latest.remove(run.workspace(), "");
        }
        return new Ledger(ledger.entries(), ledger.handlers(), latest, ledger.access());
    }

    /** The stored ledger without some objects. */
    public Ledger without(Set<String> keys) {
        Ledger rest = ledger(
                before.values().stream()
                        .filter(entry -> !keys.contains(entry.key()))
                        .toList(),
                List.of());
        return new Ledger(rest.entries(), rest.handlers(), stored.latest(), stored.access());
    }

    /** Takes this workspace off an object that another one applied last. */
    private LedgerEntry released(LedgerEntry entry) {
        return run.isWhole() && entry.others().contains(run.workspace())
                ? entry.sharedWith(entry.others().stream()
                        .filter(other -> !other.equals(run.workspace()))
                        .toList())
                : entry;
    }

    /** An object that had left the data starts anew: the checkouts from the time in between have not seen it return. */
    private Applied applied(Claims.Tracked claim, @Nullable LedgerEntry old) {
        String module = claim.module().module();
        List<String> revisions =
                old == null || old.leftover() ? List.of() : old.applied().revisions();
        Applied now = modules.computeIfAbsent(
                module,
                name -> new Applied(
                        name,
                        run.workspace(),
                        run.host().name(),
                        List.of(),
                        run.nullFacts(name),
                        run.dataOnly(),
                        false,
                        run.workspace().isEmpty() && !run.checkout().hasCommit()
                                ? run.records().id()
                                : ""));
        return new Applied(
                module,
                now.workspace(),
                now.node(),
                Stream.concat(unseenEnds(claim), run.checkout().declaring(revisions).stream())
                        .distinct()
                        .toList(),
                now.nullFacts(),
                now.dataOnly(),
                false,
                // A copy of the workspace has other records, which is no reason to write the state again.
                now.records().isEmpty()
                                || old == null
                                || old.leftover()
                                || old.applied().records().isEmpty()
                        ? now.records()
                        : old.applied().records());
    }

    /** The revisions that ended access which a reviewed plan now gives back. A checkout with one of them may end it again. */
    private Stream<String> unseenEnds(Claims.Tracked claim) {
        AccessRecord access = stored.access().get(run.workspace());
        if (access == null || access.grants().isEmpty()) {
            return Stream.empty();
        }
        return Grants.of(claim.key(), claim.removal(), run.host()).stream()
                .flatMap(grant -> Stream.ofNullable(access.grants().get(grant)))
                .filter(span -> span.isRevoked() && !span.mayReturn(run.checkout()))
                .flatMap(span -> span.ended().stream())
                .map(mark -> mark.split("#", 2)[0]);
    }

    /**
     * @param was null if the resource was not changed
     * @param download null if nothing was downloaded
     */
    private LedgerEntry entry(Claims.Tracked claim, @Nullable Before was, @Nullable String download) {
        String resource = claim.item().id().toString();
        LedgerEntry old = earlier(claim);
        if (old != null && was != null && was.switched()) {
            old = ResolvedPaths.switched(old, was.real());
        }
        Set<String> others = new TreeSet<>();
        if (old != null) {
            others.addAll(old.others());
            others.add(old.applied().workspace());
            others.removeAll(List.of("", run.workspace()));
            // A copy of this workspace without its records has the same modules.
            if (!old.leftover()
                    && old.applied().workspace().isEmpty()
                    && (!run.modules().contains(old.applied().module()) || hasStranger.get())
                    && new Ownership(run).isUnproven(old)) {
                others.add(Ownership.UNNAMED);
            }
        }
        LedgerEntry.Provenance provenance = old != null
                ? old.provenance()
                : isOfArchive(claim) ? LedgerEntry.Provenance.CREATED : provenanceOfPart(claim, resource);
        boolean isDownload = Downloads.digestOf(claim.item().applied()).isPresent();
        boolean stays =
                isDownload && download == null && old != null && old.resource().equals(resource);
        LedgerEntry entry = new LedgerEntry(
                claim.key(),
                resource,
                claim.name(),
                removal(claim, old, was != null),
                claim.item().declared().notifies(),
                applied(claim, old),
                provenance,
                old == null ? "" : old.found(),
                old == null ? "" : old.left(),
                List.copyOf(others),
                claim.item().declared().once() ? LedgerEntry.ONCE : "",
                false,
                // An optional item that has changed nothing may have failed.
                old != null
                                && old.fields() != null
                                && (stays
                                        || (was == null
                                                && claim.item().declared().optional()))
                        ? RecordedFields.keepingSource(old.fields(), claim.item())
                        : RecordedFields.of(claim.item()),
                stays && old != null
                        ? old.download()
                        : isDownload && download != null ? LedgerEntry.downloadAfter(old, download) : "",
                old == null ? ResolvedPaths.NONE : old.resolved());
        boolean created = was != null && was.how() == LedgerEntry.Provenance.CREATED;
        if (was != null && (created || provenance == LedgerEntry.Provenance.FOUND)) {
            entry = (created ? entry.leaving("") : entry).withProvenance(was.how(), was.note());
        }
        return was == null ? entry : ResolvedPaths.pinned(entry, was.real());
    }

    /** If only a declaration of its attributes is left, a file still has the content that suil wrote. */
    private Removal removal(Claims.Tracked claim, @Nullable LedgerEntry old, boolean changed) {
        if (old == null) {
            return claim.removal();
        }
        return BuiltInResource.innermost(claim.item().applied()) instanceof FileResource
                        && removable(claim) instanceof FileRemoval now
                        && now.part() == FileRemoval.Part.ATTRIBUTES
                        && Removables.of(old.removal(), run.host()) instanceof FileRemoval was
                        && was.part() == FileRemoval.Part.CONTENT
                ? old.removal()
                : FileRemoval.remembering(
                        claim.removal(), old.removal(), changed && old.provenance() == LedgerEntry.Provenance.FOUND);
    }

    /**
     * The object after one change. If the apply does not succeed, a file may again get the content that suil wrote before.
     *
     * @param after the facts as the change leaves them
     * @param download null if it downloads nothing
     */
    LedgerEntry changed(Claims.Tracked claim, Before was, Facts after, @Nullable String download) {
        LedgerEntry withProvenance = entry(claim, was, download);
        LedgerEntry entry = withProvenance.leaving(left(claim, was, withProvenance, after, after));
        LedgerEntry old = before.get(claim.key());
        return old != null
                        && !was.switched()
                        && entry.left().isEmpty()
                        && Removables.of(old.removal(), run.host()) instanceof FileRemoval file
                        && file.part() == FileRemoval.Part.CONTENT
                ? entry.leaving(file.written())
                : entry;
    }

    /** A file, link or folder that takes the place of another one continues its past. */
    private @Nullable LedgerEntry earlier(Claims.Tracked claim) {
        LedgerEntry same = inherited.getOrDefault(claim.key(), before.get(claim.key()));
        if (same != null
                && same.provenance() == LedgerEntry.Provenance.CREATED
                && !same.key().equals(claim.key())
                && PackageRemoval.mayHaveBeenProvided(same.removal(), same.found())) {
            return same.withProvenance(LedgerEntry.Provenance.UNKNOWN, "");
        } else if (same != null
                || !LedgerEntry.OF_ONE_TYPE.contains(claim.removal().kind())) {
            return same;
        }
        for (String kind : LedgerEntry.OF_ONE_TYPE) {
            LedgerEntry other =
                    before.get(kind + " " + claim.removal().arguments().get(0));
            if (other != null) {
                return other.leaving("");
            }
        }
        return null;
    }

    /** An entry without a node has only the id of the resource, and cannot say who made its parts. */
    private LedgerEntry.Provenance provenanceOfPart(Claims.Tracked claim, String resource) {
        LedgerEntry whole = before.get(resource);
        if (whole != null
                && whole.provenance() == LedgerEntry.Provenance.CREATED
                && removable(claim).fieldOf().isPresent()) {
            return LedgerEntry.Provenance.CREATED;
        }
        return whole != null && whole.applied().node().isEmpty()
                ? LedgerEntry.Provenance.UNKNOWN
                : LedgerEntry.Provenance.FOUND;
    }

    /** Only what matches the data counts as left by suil: an optional resource may have failed. */
    private String left(Claims.Tracked claim, @Nullable Before was, LedgerEntry entry, Facts facts, Facts own) {
        String earlier = entry.left();
        Removable removable = removable(claim);
        if (removable instanceof ScriptedObject) {
            return ScriptedObject.storedBackup(
                    claim.removal(), claim.item().declared().resource().footprint());
        } else if (removable.acceptsOthers() && was == null) {
            return earlier;
        } else if (removable.acceptsOthers() && !entry.download().isEmpty()) {
            return entry.written();
        }
        boolean untouched =
                removable.acceptsOthers() && was != null && was.note().equals(earlier);
        if (removable.acceptsOthers() && was != null && !untouched && isUnrecorded(claim.key(), was)) {
            return UNRECORDED;
        }
        try {
            String now = removable.left(untouched ? "" : earlier, removable.acceptsOthers() ? own : facts);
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

    /** Whether an earlier apply has changed the object without recording the result, so that others may have too. */
    private boolean isUnrecorded(String key, Before was) {
        LedgerEntry old = before.get(key);
        return old != null
                && !was.switched()
                && old.provenance() != LedgerEntry.Provenance.FOUND
                && old.left().isEmpty()
                && was.how() != LedgerEntry.Provenance.CREATED
                && !was.note().equals(old.found());
    }

    /** What a job does is meant to stay, so the host does not track it. Access that it gives is a leftover at once. */
    private Stream<LedgerEntry> remembered(LedgerEntry entry) {
        if (!ofJob.contains(entry.applied().module())) {
            return Stream.of(entry);
        }
        boolean gave = entry.provenance() != LedgerEntry.Provenance.FOUND
                && (entry.removal().access()
                        || Removables.of(entry.removal(), run.host()).givesAccess());
        return Stream.ofNullable(gave ? entry.undeclared(run.host(), run.adoptsAccess()) : before.get(entry.key()));
    }

    Ledger ledger(Collection<LedgerEntry> all, List<Desired> desired) {
        Collection<LedgerEntry> entries =
                ofJob.isEmpty() ? all : all.stream().flatMap(this::remembered).toList();
        Map<String, Desired> byName = new HashMap<>();
        for (Desired module : desired) {
            byName.put(module.module(), module);
        }
        Map<String, String> handlers = new TreeMap<>();
        for (LedgerEntry entry : entries) {
            Desired module = byName.get(entry.applied().module());
            for (String notify : entry.notifies()) {
                String name = entry.applied().module() + "/" + notify;
                Desired.Handler own = module == null ? null : module.handlers().get(notify);
                if (own == null || entry.leftover() || module == null || !module.touched()) {
                    Optional.ofNullable(stored.handlers().get(name))
                            .ifPresent(script -> handlers.putIfAbsent(name, script));
                } else if (isPlain(own) && !isOfRemoval(module, notify)) {
                    handlers.put(name, own.shown().script());
                }
            }
        }
        return new Ledger(List.copyOf(entries), handlers);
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
