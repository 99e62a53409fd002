package dev.suil.internal.prune;

import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.state.ledger.Applied;
import dev.suil.internal.state.ledger.Ledger;
import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.state.ledger.Revisions;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.types.removal.Removable;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Removal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What pruning would do on a host on which suil has created all that some old declarations claim. */
public final class AssumedLeftovers {

    /**
     * The fate of one object that is no longer claimed.
     *
     * @param resource the id of the old declaration
     * @param removal the step that prunes it; null if it stays, or if the facts do not tell
     * @param stays why it, or a part of it, stays; null if nothing does, or if the facts do not tell
     * @param clearedBy the declared resource that deletes it along with others; null for none
     * @param revoked whether it goes even without pruning
     * @param endsAccess whether it goes unless the data says {@code prune: no}
     */
    public record Fate(
            String resource,
            Desired.@Nullable Item removal,
            @Nullable String stays,
            @Nullable Cleaner clearedBy,
            boolean revoked,
            boolean endsAccess) {}

    public record Cleaner(String module, DeclaredResource declared, String path) {}

    private AssumedLeftovers() {}

    /** Whether {@code now} lacks a claim of {@code old} that the host remembers. */
    public static boolean losesClaims(List<DeclaredResource> old, List<DeclaredResource> now) {
        return !keys(now).containsAll(keys(old));
    }

    private static Set<String> keys(List<DeclaredResource> declared) {
        return new Claims(List.of(Desired.open("", new Declarations(declared, Map.of()))))
                .tracked()
                .keySet();
    }

    /**
     * @param old the declarations that have lost claims, with the handlers of their modules
     * @param now all modules of the node
     * @param host gives the facts of the host that has {@code old}
     * @return nothing for an object that is still claimed, or that its module deals with itself
     */
    public static List<Fate> of(
            List<Desired> old, List<Desired> now, NodeContext node, Function<Set<Fact<?, ?>>, Facts> host) {
        Ledger ledger = ledger(old, node.name());
        Leftovers leftovers = new Leftovers(ledger, now, new Pruning(node));
        Set<Fact<?, ?>> asked = new HashSet<>();
        leftovers.reads().forEach(asked::addAll);
        Map<String, Leftover> listed = new HashMap<>();
        Facts facts = host.apply(asked);
        leftovers.judge(facts, List.of()).forEach(one -> listed.put(one.entry().key(), one));
        Map<String, Desired.Item> steps = new HashMap<>();
        for (Desired module : leftovers.into(now, Set.of())) {
            for (Desired.Item item : module.resources()) {
                if (item.applied() instanceof Removing removal) {
                    steps.put(removal.entry().key(), item);
                }
            }
        }
        Claims claims = new Claims(now);
        List<Fate> fates = new ArrayList<>();
        for (LedgerEntry entry : ledger.entries()) {
            Removable removable = entry.asLeftover(node);
            Claims.Cover cover =
                    claims.tracked().containsKey(entry.key()) ? Claims.Cover.HIDDEN : claims.cover(entry, removable);
            Leftover leftover = listed.get(entry.key());
            boolean revoked = entry.removal().revoked() && claims.declares(entry.resource());
            if (cover == Claims.Cover.CLEARED) {
                cleaner(entry, removable, now)
                        .ifPresent(by -> fates.add(new Fate(entry.resource(), null, null, by, true, false)));
            } else if (cover != Claims.Cover.HIDDEN && !leftovers.isCleared(entry.key())) {
                fates.add(new Fate(
                        entry.resource(),
                        steps.get(entry.key()),
                        // The assumed host has no past to prove anything.
                        leftover == null || leftover.verdict().unproven()
                                ? null
                                : leftover.shown(Set.of()).reason(),
                        null,
                        revoked,
                        new Unclaimed(entry, removable, cover, new Inquiry(entry.removal(), true, List.of()), revoked)
                                .endsAccess(facts)));
            }
        }
        return fates;
    }

    private static Optional<Cleaner> cleaner(LedgerEntry entry, Removable removable, List<Desired> now) {
        for (Desired module : now) {
            for (Desired.Item item : module.resources()) {
                boolean clears = !item.id().toString().equals(entry.resource())
                        && item.applied().footprint().claims().stream()
                                .anyMatch(claim -> claim.removal().equals(Removal.CLEARED))
                        && new Claims(List.of(module.with(List.of(item), Map.of()))).cover(entry, removable)
                                == Claims.Cover.CLEARED;
                if (clears) {
                    return Optional.of(new Cleaner(
                            module.module(),
                            item.declared(),
                            removable.wholePath().orElse(entry.name())));
                }
            }
        }
        return Optional.empty();
    }

    private static Ledger ledger(List<Desired> old, String node) {
        List<LedgerEntry> entries = new ArrayList<>();
        Map<String, String> handlers = new HashMap<>();
        for (Claims.Tracked claim : new Claims(old).tracked().values()) {
            String module = claim.module().module();
            entries.add(new LedgerEntry(
                    claim.key(),
                    claim.item().id().toString(),
                    claim.name(),
                    claim.removal(),
                    claim.item().declared().notifies(),
                    new Applied(module, "", node, List.of(), List.of(), List.of(), false, ""),
                    LedgerEntry.Provenance.CREATED));
            claim.module()
                    .handlers()
                    .forEach((name, handler) ->
                            handlers.put(module + "/" + name, handler.shown().script()));
        }
        return new Ledger(entries, handlers);
    }

    /** A whole run that prunes, and holds nothing back. */
    private record Pruning(NodeContext host) implements Circumstances {

        @Override
        public String workspace() {
            return "";
        }

        @Override
        public boolean hasNode(String name) {
            return true;
        }

        @Override
        public boolean prunes() {
            return true;
        }

        @Override
        public boolean isWhole() {
            return true;
        }

        @Override
        public boolean isOverridden() {
            return false;
        }

        @Override
        public List<String> dataOnly() {
            return List.of();
        }

        @Override
        public List<String> nullFacts(String module) {
            return List.of();
        }

        @Override
        public boolean isNarrowed(String module) {
            return false;
        }

        @Override
        public boolean overrules(String name) {
            return true;
        }

        @Override
        public Optional<String> mistake(String module) {
            return Optional.empty();
        }

        @Override
        public Revisions checkout() {
            return Revisions.UNKNOWN;
        }
    }
}
