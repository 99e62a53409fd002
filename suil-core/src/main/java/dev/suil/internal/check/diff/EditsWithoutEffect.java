package dev.suil.internal.check.diff;

import dev.suil.internal.types.base.BuiltInResource;
import dev.suil.internal.types.base.OnceFields;
import dev.suil.resource.DeclaredResource;
import dev.suil.resource.Resource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Names the edits in a difference that a host with the old data does not get. See {@link OnceFields}. */
final class EditsWithoutEffect {

    /** The name of the detail that has the sentence. */
    static final String DETAIL = "on a used host";

    /** The fields that a {@link OnceFields} knows under another name. */
    private static final Map<String, String> NAMES =
            Map.of("source", "content", "template", "content", "checksum", OnceFields.URL);

    /** These say how a step is done, and start none. */
    private static final Set<String> METHODS = Set.of(
            "validate", "create", "timeout", "revoke", "update_cache", "cache_valid_time", "irreversible", "affects");

    private EditsWithoutEffect() {}

    /** The words of a command are its name. This gives an old command the name of the new one with the same conditions. */
    static void pairCommands(Map<String, List<DeclaredResource>> old, Map<String, List<DeclaredResource>> now) {
        Map<String, String> gone = new HashMap<>();
        old.forEach((name, items) -> conditions(items)
                .filter(any -> !now.containsKey(name))
                .ifPresent(conditions -> gone.putIfAbsent(conditions, name)));
        now.forEach((name, items) -> conditions(items)
                .filter(any -> !old.containsKey(name))
                .map(gone::remove)
                .map(old::remove)
                .ifPresent(before -> old.put(name, before)));
    }

    private static Optional<String> conditions(List<DeclaredResource> items) {
        Resource resource = items.get(0).resource();
        return resource.id().type().equals("command")
                ? OnceFields.of(resource).map(OnceFields::subject)
                : Optional.empty();
    }

    /** Says which of the edited fields have no effect; empty if all have one. */
    static Optional<String> note(DeclaredResource before, DeclaredResource after, boolean ready) {
        return OnceFields.toName(after.resource(), ready)
                .filter(now -> !idle(before, now).isEmpty())
                .map(now -> now.noEffect(idle(before, now)));
    }

    private static List<String> idle(DeclaredResource before, OnceFields now) {
        return OnceFields.of(before.resource()).map(now::idleSince).orElse(List.of());
    }

    /** Whether a field has a new value that a used host gets. */
    static boolean acts(DeclaredResource before, DeclaredResource after) {
        List<String> idle = OnceFields.of(after.resource())
                .map(now -> idle(before, now).stream()
                        .filter(field -> !now.partly().containsKey(field))
                        .toList())
                .orElse(List.of());
        boolean builtIn = BuiltInResource.innermost(after.resource()) instanceof BuiltInResource;
        Set<String> fields = new HashSet<>(after.fields().keySet());
        fields.addAll(before.fields().keySet());
        return fields.stream()
                .filter(field -> !Objects.equals(
                        before.fields().get(field), after.fields().get(field)))
                .filter(field -> !builtIn || !METHODS.contains(field))
                .anyMatch(field -> !idle.contains(NAMES.getOrDefault(field, field)));
    }
}
