package dev.suil.internal.state.ledger;

import dev.suil.data.Origin;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.support.text.Messages;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the fields that were deleted from an item, and whose values stay on the host. The ledger keeps their names. */
public final class StatedFields {

    /** Their entry among the {@link RecordedFields}. No field has this name. */
    static final String KEY = ".";

    private static final List<String> OF_PATH = List.of("owner", "group", "mode");

    /** By type, the fields that mean "as it is" if they are missing. */
    private static final Map<String, List<String>> LASTING = Map.of(
            "file", OF_PATH,
            "directory", OF_PATH,
            "link", OF_PATH,
            "user",
                    List.of(
                            "uid",
                            "group",
                            "comment",
                            "home",
                            "shell",
                            "expires",
                            "password_lock",
                            "password_expire_max",
                            "password_expire_min",
                            "password_expire_warn",
                            "password_expire_account_disable"),
            "group", List.of("gid"),
            "service", List.of("running", "enabled", "masked"),
            "package", List.of("version"),
            "postgresql_database", List.of("owner"));

    private StatedFields() {}

    static Stream<String> of(Desired.Item item) {
        return LASTING.getOrDefault(item.id().type(), List.of()).stream()
                .filter(item.declared().fields()::containsKey);
    }

    /**
     * A sentence for each item that has lost such fields. The files of a copied folder share one.
     *
     * @param leftovers what pruning deals with instead
     */
    public static List<String> deleted(Ledger ledger, List<Desired> desired, List<LedgerEntry> leftovers) {
        Map<String, String> before = new HashMap<>();
        for (LedgerEntry entry : ledger.entries()) {
            if (!entry.leftover() && entry.fields() != null && entry.fields().containsKey(KEY)) {
                before.put(entry.resource(), entry.fields().get(KEY));
            }
        }
        Map<String, Set<String>> lost = new LinkedHashMap<>();
        Map<String, Desired.Item> named = new HashMap<>();
        for (Desired module : before.isEmpty() ? List.<Desired>of() : desired) {
            for (Desired.Item item : module.resources()) {
                String id = item.id().toString();
                if (before.containsKey(id)) {
                    Set<String> fields = lost.computeIfAbsent(
                            id,
                            any -> new LinkedHashSet<>(List.of(before.get(id).split(" "))));
                    of(item).forEach(fields::remove);
                    if (module.touched()
                            && !module.ready()
                            && !item.declared().fields().containsKey("absent")) {
                        named.putIfAbsent(id, item);
                    }
                }
            }
        }
        for (LedgerEntry entry : leftovers) {
            lost.getOrDefault(entry.resource(), new HashSet<>())
                    .removeIf(field -> entry.key().startsWith(field + " of ")
                            || entry.removal().kind().equals(field));
        }
        Map<List<Object>, String> notes = new LinkedHashMap<>();
        lost.forEach((id, fields) -> {
            Desired.Item item = named.get(id);
            if (item != null && !fields.isEmpty()) {
                Origin place = item.declared().place();
                notes.putIfAbsent(
                        List.of(place == null ? id : place, fields),
                        Messages.text(
                                "StatedFields.stay",
                                id + (place == null ? "" : " (" + place + ")"),
                                String.join("', '", fields)));
            }
        });
        return List.copyOf(notes.values());
    }
}
