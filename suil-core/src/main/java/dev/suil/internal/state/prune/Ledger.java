package dev.suil.internal.state.prune;

import dev.suil.internal.support.text.Messages;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Removal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Everything that suil applied to a host and still tracks.
 *
 * @param holdings in the order in which they were declared
 * @param handlers the scripts of the modules' own handlers that they notify, by {@code module/handler}
 * @param latest the revision that each workspace applied last
 * @param access by workspace
 */
public record Ledger(
        List<LedgerEntry> holdings,
        Map<String, String> handlers,
        Map<String, String> latest,
        Map<String, AccessRecord> access) {

    public static final Ledger EMPTY = new Ledger(List.of(), Map.of());

    /** The types of an older state that change nothing. */
    private static final Set<String> CHECKS =
            Set.of("http", "wait_for", "assert", "risk", "run_handlers", "upgrade", "restart", "nixos");

    public Ledger(List<LedgerEntry> holdings, Map<String, String> handlers) {
        this(holdings, handlers, Map.of(), Map.of());
    }

    Ledger withAccess(Map<String, AccessRecord> now) {
        return new Ledger(holdings, handlers, latest, now);
    }

    /**
     * Converts the state of a release that stored only ids, and not who created a thing.
     *
     * @param resources the ids by module
     */
    public static Ledger ofIds(Map<String, Set<String>> resources) {
        Map<String, LedgerEntry> holdings = new LinkedHashMap<>();
        resources.forEach((module, ids) -> {
            Applied applied = new Applied(module, "", "", List.of(), List.of(), List.of());
            for (String id : ids) {
                claims(id)
                        .forEach((key, removal) -> holdings.put(
                                key,
                                new LedgerEntry(
                                        key,
                                        id,
                                        id.startsWith("package ") ? key : id,
                                        removal,
                                        List.of(),
                                        applied,
                                        LedgerEntry.Beginning.UNKNOWN,
                                        "",
                                        "",
                                        List.of(),
                                        "",
                                        false,
                                        null)));
            }
        });
        return new Ledger(List.copyOf(holdings.values()), Map.of());
    }

    private static Map<String, Removal> claims(String id) {
        int space = id.indexOf(' ');
        String type = id.substring(0, Math.max(0, space));
        String name = id.substring(space + 1);
        Map<String, Removal> claims = new LinkedHashMap<>();
        switch (type) {
            case "file", "link", "directory", "user", "group" -> claims.put(id, Removal.of(type, name));
            case "cron" -> claims.put("file /etc/cron.d/" + name, Removal.of("file", "/etc/cron.d/" + name));
            case "service" -> claims.put("unit " + name, Removal.of("unit", name));
            case "package" ->
                Stream.of(name.split(", ")).forEach(one -> claims.put("package " + one, Removal.of("package", one)));
            case "command" -> claims.put(id, Removal.IMPOSSIBLE);
            default -> {
                if (!CHECKS.contains(type)) {
                    Removal kept = Removal.kept(Messages.text("Leftovers.unknown"));
                    claims.put(id, type.matches("authorized_key|.*_user") ? kept.givingAccess() : kept);
                }
            }
        }
        return claims;
    }

    /**
     * The ledger after an apply that did not succeed.
     *
     * @param done the changes that took effect and were not taken back, in order
     * @param unknown those whose end the host did not see. Their things are only listed
     */
    public Ledger after(List<LedgerChange> done, List<LedgerChange> unknown) {
        Map<String, LedgerEntry> all = new LinkedHashMap<>();
        holdings.forEach(holding -> all.put(holding.key(), holding));
        Map<String, String> scripts = new HashMap<>(handlers);
        Map<String, LedgerEntry> first = new HashMap<>();
        for (LedgerChange change : done) {
            all.keySet().removeAll(change.ended());
            scripts.putAll(change.added().handlers);
            for (LedgerEntry holding : change.added().holdings) {
                // Only the first change of a thing has seen what was there before suil.
                LedgerEntry earliest = first.computeIfAbsent(holding.key(), key -> holding);
                all.put(holding.key(), holding.begun(earliest.beginning(), earliest.found()));
            }
        }
        for (LedgerChange change : unknown) {
            for (LedgerEntry holding : change.added().holdings) {
                all.put(
                        holding.key(),
                        all.getOrDefault(holding.key(), holding.begun(LedgerEntry.Beginning.UNKNOWN, ""))
                                .doubted(LedgerEntry.UNFINISHED));
            }
        }
        return new Ledger(List.copyOf(all.values()), scripts, latest, access);
    }

    /** The paths that this ledger tracks and {@code now} does not. A later file there is someone else's. */
    public List<String> released(Ledger now, NodeContext host) {
        Set<String> keys = now.holdings.stream().map(LedgerEntry::key).collect(Collectors.toSet());
        return holdings.stream()
                .filter(holding -> !keys.contains(holding.key()))
                .flatMap(holding -> Removables.of(holding.removal(), host).wholePath().stream())
                .filter(path -> !keys.contains("file " + path))
                .toList();
    }

    /** For two ledgers that are {@link #isSame the same} otherwise. */
    public boolean hasRevisionsOf(Ledger other) {
        return latest.equals(other.latest) && revisions().equals(other.revisions());
    }

    private List<List<String>> revisions() {
        return holdings.stream().map(holding -> holding.applied().revisions()).toList();
    }

    /** Whether {@code other} differs at most in its revisions. */
    public boolean isSame(Ledger other) {
        if (holdings.size() != other.holdings.size() || !handlers.equals(other.handlers)) {
            return false;
        }
        for (int i = 0; i < holdings.size(); i++) {
            if (!holdings.get(i).isSame(other.holdings.get(i))) {
                return false;
            }
        }
        return true;
    }

    /** The revisions that declared any of the things. */
    public Set<String> knownRevisions() {
        return holdings.stream()
                .flatMap(holding -> holding.applied().revisions().stream())
                .collect(Collectors.toSet());
    }
}
