package dev.suil.internal.check.diff;

import dev.suil.diff.Difference;
import dev.suil.internal.types.base.OnceFields;
import dev.suil.resource.DeclaredResource;
import dev.suil.resource.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Names the edits in a difference that a host with the old data does not get. See {@link OnceFields}. */
public final class EditsWithoutEffect {

    /** The name of the detail that has the sentence. */
    public static final String DETAIL = "on a used host";

    /** The fields that a {@link OnceFields} knows under another name. */
    private static final Map<String, String> NAMES =
            Map.of("source", "content", "template", "content", "checksum", OnceFields.URL);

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

    /** No handler runs if nothing else was edited. */
    static Difference named(Difference whole, DeclaredResource before, DeclaredResource after, boolean ready) {
        OnceFields now = OnceFields.toName(after.resource(), ready).orElse(null);
        OnceFields old = OnceFields.of(before.resource()).orElse(null);
        List<String> idle = now == null || old == null ? List.of() : now.idleSince(old);
        if (now == null || idle.isEmpty()) {
            return whole;
        }
        boolean acts = whole.details().stream()
                .map(detail -> NAMES.getOrDefault(detail.what(), detail.what()).split("\\.", 2)[0])
                .anyMatch(field -> !idle.contains(field) || now.partly().containsKey(field));
        List<Difference.Detail> details = new ArrayList<>(whole.details());
        details.add(new Difference.Detail(DETAIL, null, now.noEffect(idle), null));
        return new Difference(
                whole.kind(),
                whole.module(),
                whole.subject(),
                details,
                acts ? whole.handlers() : List.of(),
                whole.doubt(),
                whole.risk(),
                whole.causes(),
                whole.nodes());
    }
}
