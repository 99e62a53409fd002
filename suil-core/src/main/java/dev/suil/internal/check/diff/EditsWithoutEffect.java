package dev.suil.internal.check.diff;

import dev.suil.internal.types.base.OnceFields;
import dev.suil.resource.DeclaredResource;
import dev.suil.resource.Resource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Names the edits in a difference that a host with the old data does not get. See {@link OnceFields}. */
final class EditsWithoutEffect {

    /** The name of the detail that has the sentence. */
    static final String DETAIL = "on a used host";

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
                .flatMap(now -> OnceFields.of(before.resource())
                        .map(now::idleSince)
                        .filter(idle -> !idle.isEmpty())
                        .map(now::noEffect));
    }
}
