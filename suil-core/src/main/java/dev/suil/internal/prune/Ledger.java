package dev.suil.internal.prune;

import dev.suil.internal.text.Messages;
import dev.suil.resource.Removal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Everything that suil applied to a host and still tracks.
 *
 * @param holdings in the order in which they were declared
 * @param handlers the scripts of the modules' own handlers that they notify, by {@code module/handler}
 */
public record Ledger(List<Holding> holdings, Map<String, String> handlers) {

    public static final Ledger EMPTY = new Ledger(List.of(), Map.of());

    /** The types of an older state that change nothing. */
    private static final Set<String> CHECKS =
            Set.of("http", "wait_for", "assert", "risk", "run_handlers", "upgrade", "restart", "nixos");

    /**
     * Converts the state of a release that stored only ids, and not who created a thing.
     *
     * @param resources the ids by module
     */
    public static Ledger ofIds(Map<String, Set<String>> resources) {
        Map<String, Holding> holdings = new LinkedHashMap<>();
        resources.forEach((module, ids) -> {
            Applied applied = new Applied(module, "", "", "", List.of(), List.of());
            for (String id : ids) {
                claims(id)
                        .forEach((key, removal) -> holdings.put(
                                key,
                                new Holding(
                                        key,
                                        id,
                                        id.startsWith("package ") ? key : id,
                                        removal,
                                        List.of(),
                                        applied,
                                        Holding.Beginning.UNKNOWN,
                                        "",
                                        "",
                                        List.of(),
                                        "",
                                        false)));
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

    /** Whether the host would have to store {@code other}. */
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
}
