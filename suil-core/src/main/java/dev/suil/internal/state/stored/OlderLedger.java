package dev.suil.internal.state.stored;

import dev.suil.internal.state.ledger.Applied;
import dev.suil.internal.state.ledger.Ledger;
import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.state.ledger.LedgerJson;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Removal;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes a current ledger of what formats 0 to 2 stored. */
final class OlderLedger {

    /** The types that leave nothing on a host. */
    private static final Set<String> CHECKS =
            Set.of("http", "wait_for", "assert", "risk", "run_handlers", "upgrade", "restart", "nixos");

    /** The fields of a user that give no access. */
    private static final Set<String> HARMLESS = Set.of("comment", "password_expire_min", "password_expire_warn");

    private OlderLedger() {}

    /** Reads a ledger of format 2. At first, a group had one commit in place of its revisions. */
    @SuppressWarnings("unchecked") // JsonTrees makes maps with string keys
    static Ledger read(@Nullable Object tree) throws IOException {
        if (tree instanceof Map<?, ?> ledger && ledger.get("groups") instanceof List<?> groups) {
            for (Object one : groups) {
                if (one instanceof Map<?, ?> group && group.get("commit") instanceof String commit) {
                    ((Map<String, Object>) group).putIfAbsent("revisions", List.of(commit));
                }
            }
        }
        return withoutUntracked(LedgerJson.read(tree));
    }

    /** Drops the settings of accounts that pruning does not take back, because that would end no access. */
    static Ledger withoutUntracked(Ledger ledger) {
        List<LedgerEntry> entries = ledger.entries().stream()
                .filter(entry -> !entry.removal().kind().equals("postgresql nologin"))
                .filter(entry -> !entry.removal().kind().equals("user field")
                        || entry.removal().arguments().stream().skip(1).limit(1).noneMatch(HARMLESS::contains))
                .toList();
        return new Ledger(entries, ledger.handlers(), ledger.latest(), ledger.access());
    }

    /**
     * Converts the ids of resources, which do not say who created an object.
     *
     * @param resources the ids by module
     */
    static Ledger ofIds(Map<String, Set<String>> resources) {
        Map<String, LedgerEntry> entries = new LinkedHashMap<>();
        resources.forEach((module, ids) -> {
            Applied applied = new Applied(module, "", "", List.of(), List.of(), List.of(), false, "");
            ids.stream()
                    .flatMap(OlderLedger::withOwnFile)
                    .forEach(id ->
                            claims(id).forEach((key, removal) -> entries.put(key, entry(key, id, removal, applied))));
        });
        return new Ledger(List.copyOf(entries.values()), Map.of());
    }

    /** Format 0 wrote a file for each kernel setting. If that file is still there, it becomes a leftover. */
    private static Stream<String> withOwnFile(String id) {
        String sysctl = "sysctl ";
        return id.startsWith(sysctl)
                ? Stream.of(
                        id,
                        "file /etc/sysctl.d/99-zz-suil-"
                                + id.substring(sysctl.length()).replace('/', '.') + ".conf")
                : Stream.of(id);
    }

    private static LedgerEntry entry(String key, String id, Removal removal, Applied applied) {
        String name = id.startsWith("package ") ? key : id;
        return new LedgerEntry(key, id, name, removal, List.of(), applied, LedgerEntry.Provenance.UNKNOWN);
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
}
