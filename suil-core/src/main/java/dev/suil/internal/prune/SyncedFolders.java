package dev.suil.internal.prune;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.state.ledger.Ledger;
import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.state.ledger.ResolvedPaths;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.Wrapper;
import dev.suil.internal.types.folder.SyncPolicy;
import dev.suil.internal.types.folder.SyncRemoval;
import dev.suil.internal.types.folder.SyncedFolder;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells each synced folder what it may remove in this run. Its removals have the same guards as leftovers. */
public final class SyncedFolders {

    private final Ledger ledger;
    private final Claims claims;
    private final PruneGuards guards;
    private final Circumstances run;
    private final List<SyncedFolder> purged;
    private final Map<String, Policy> policies = new HashMap<>();

    /** What the plan has seen in each purged folder. The user's consent covers no more. */
    private final Map<String, Set<String>> seen = new HashMap<>();

    SyncedFolders(Ledger ledger, List<Desired> desired, Claims claims, PruneGuards guards) {
        this.ledger = ledger;
        this.claims = claims;
        this.guards = guards;
        this.run = guards.run();
        this.purged = claims.synced().isEmpty()
                ? List.of()
                : Desired.resources(desired.stream().filter(Desired::touched).toList())
                        .flatMap(resource -> SyncedFolder.of(resource).stream())
                        .filter(SyncedFolder::purge)
                        .toList();
    }

    /** The name under which a plan lists the removals of a folder that wait. */
    public static String name(String folder) {
        return Messages.text("SyncedFolders.name", folder);
    }

    Stream<Set<Fact<?, ?>>> reads() {
        return purged.stream().map(folder -> Set.of(folder.listed()));
    }

    void see(Facts facts) {
        purged.forEach(folder -> seen.put(folder.path(), folder.entries(facts)));
    }

    /** The keys of the objects that have left the data, and that a purge leaves because that may be a mistake. */
    Set<String> waiting() {
        return purged.stream()
                .map(folder -> policies.computeIfAbsent(folder.path(), Policy::new))
                // One doubt holds back all removals in the folder.
                .filter(policy -> policy.former.get().keySet().stream()
                        .anyMatch(name -> policy.doubt(name).or(policy::doubt).isPresent()))
                .flatMap(policy -> policy.former.get().values().stream())
                .map(LedgerEntry::key)
                .collect(Collectors.toSet());
    }

    /** Returns {@code declared} with the policy of this run in each synced folder. */
    List<Desired> into(List<Desired> declared) {
        return declared.stream()
                .map(module -> module.resources().stream()
                                .noneMatch(
                                        item -> SyncedFolder.of(item.applied()).isPresent())
                        ? module
                        : module.with(
                                module.resources().stream().map(this::guarded).toList(), module.handlers()))
                .toList();
    }

    private Desired.Item guarded(Desired.Item item) {
        return SyncedFolder.of(item.applied()).isEmpty()
                ? item
                : new Desired.Item(item.declared().with(guarded(item.declared().resource())), guarded(item.applied()));
    }

    private Resource guarded(Resource resource) {
        return Wrapper.adapting(
                resource,
                inner -> inner instanceof SyncedFolder folder
                        ? folder.under(policies.computeIfAbsent(folder.path(), Policy::new))
                        : inner);
    }

    private final class Policy implements SyncPolicy {
        private final String path;
        private final @Nullable LedgerEntry entry;
        private final Lazy<Optional<String>> doubt = new Lazy<>(this::findDoubt);

        /** What the host remembers in the folder and no item declares any more, by its name in the folder. */
        private final Lazy<Map<String, LedgerEntry>> former = new Lazy<>(this::findFormer);

        private final Map<String, Optional<String>> doubts = new HashMap<>();

        Policy(String path) {
            this.path = path;
            String key = "directory " + path;
            this.entry = ledger.entries().stream()
                    .filter(one -> one.key().equals(key) && SyncRemoval.is(one.removal()))
                    .findFirst()
                    .orElse(null);
        }

        @Override
        public boolean wasSynced() {
            return entry != null;
        }

        @Override
        public Optional<String> doubt() {
            return isOverruled() ? Optional.empty() : doubt.get();
        }

        @Override
        public Optional<String> doubt(String name) {
            return isOverruled()
                    ? Optional.empty()
                    : nearestFormer(name).flatMap(one -> doubts.computeIfAbsent(one.key(), any -> doubtOf(one)));
        }

        @Override
        public boolean wasSpared(String name) {
            return nearestFormer(name)
                    .filter(one ->
                            !SparedFolders.isWritten(one, run) || !former.get().containsKey(name))
                    .isPresent();
        }

        private Optional<LedgerEntry> nearestFormer(String name) {
            Map<String, LedgerEntry> all = former.get();
            String at = all.isEmpty() ? "" : name;
            while (!at.isEmpty() && !all.containsKey(at)) {
                at = at.substring(0, Math.max(0, at.lastIndexOf('/')));
            }
            return Optional.ofNullable(all.get(at));
        }

        private Map<String, LedgerEntry> findFormer() {
            Map<String, LedgerEntry> found = new HashMap<>();
            for (LedgerEntry one : ledger.entries()) {
                ResolvedPaths.pathOf(one.removal())
                        .filter(own ->
                                own.startsWith(path + "/") && !claims.tracked().containsKey(one.key()))
                        .ifPresent(own -> found.put(own.substring(path.length() + 1), one));
            }
            return found;
        }

        private Optional<String> doubtOf(LedgerEntry one) {
            Inquiry nothing = new Inquiry(one.removal(), false, List.of());
            return guards.of(new Unclaimed(one, new SyncRemoval(path), Claims.Cover.NONE, nothing, false));
        }

        @Override
        public boolean isOverruled() {
            return run.overrules(name(path));
        }

        /** Any apply since the first can have brought the files, so the checkout must have the last one. */
        private Optional<String> findDoubt() {
            LedgerEntry last = entry;
            if (last == null) {
                return Optional.empty();
            }
            return doubtOf(last)
                    .or(() -> Optional.ofNullable(ledger.latest().get(run.workspace()))
                            .flatMap(latest -> run.checkout().behind(latest, ledger.knownRevisions()))
                            .map(Message::toString))
                    .or(() -> Optional.of(Messages.text("Leftovers.waitedInPlan"))
                            .filter(why -> run.waitedInPlan(name(path))));
        }

        @Override
        public boolean isAgreed(String name) {
            return run.isAskedToPrune() || seen.getOrDefault(path, Set.of()).contains(name);
        }

        @Override
        public boolean isFilledByOther(String folder) {
            return claims.has(Claim.ENTRIES, folder);
        }
    }
}
