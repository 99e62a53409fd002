package dev.suil.internal.state.prune;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import dev.suil.internal.json.JsonTrees;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Removal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of a {@link Ledger}: a list of groups, each with what its things have in common. Empty fields are left
 * out.
 */
public final class LedgerJson {

    private LedgerJson() {}

    /** Returns maps, lists and strings. */
    public static Map<String, Object> of(Ledger ledger) {
        List<Object> groups = new ArrayList<>();
        List<Object> things = new ArrayList<>();
        @Nullable Applied last = null;
        boolean hasFields = false;
        for (LedgerEntry holding : ledger.holdings()) {
            Applied applied = holding.applied();
            if (last == null
                    || !applied.isSame(last)
                    || !applied.revisions().equals(last.revisions())
                    || hasFields != (holding.fields() != null)) {
                things = new ArrayList<>();
                hasFields = holding.fields() != null;
                groups.add(group(applied, hasFields, things));
                last = applied;
            }
            things.add(thing(holding));
        }
        Map<String, Object> stored = new LinkedHashMap<>();
        stored.put("groups", groups);
        stored.put("handlers", new TreeMap<>(ledger.handlers()));
        put(stored, "latest", new TreeMap<>(ledger.latest()));
        Map<String, Object> access = new TreeMap<>();
        ledger.access().forEach((workspace, record) -> access.put(workspace, access(record)));
        put(stored, "access", access);
        return stored;
    }

    private static Map<String, Object> access(AccessRecord record) {
        Map<AccessRecord.Span, List<String>> grouped = new LinkedHashMap<>();
        record.grants()
                .forEach((grant, span) ->
                        grouped.computeIfAbsent(span, any -> new ArrayList<>()).add(grant));
        List<Object> groups = new ArrayList<>();
        grouped.forEach((span, grants) -> {
            Map<String, Object> group = new LinkedHashMap<>();
            put(group, "module", span.module());
            put(group, "given", span.given());
            put(group, "ended", span.ended());
            put(group, "unaware", span.unaware());
            put(group, "grants", grants);
            groups.add(group);
        });
        Map<String, Object> stored = new LinkedHashMap<>();
        put(stored, "unrecorded", record.unrecorded());
        stored.put("groups", groups);
        return stored;
    }

    private static Map<String, Object> group(Applied applied, boolean hasFields, List<Object> things) {
        Map<String, Object> group = new LinkedHashMap<>();
        put(group, "module", applied.module());
        put(group, "workspace", applied.workspace());
        put(group, "node", applied.node());
        put(group, "commit", applied.commit());
        put(group, "revisions", applied.revisions());
        put(group, "null_facts", applied.nullFacts());
        put(group, "data_only", applied.dataOnly());
        put(group, "has_fields", hasFields);
        group.put("things", things);
        return group;
    }

    private static Map<String, Object> thing(LedgerEntry holding) {
        Map<String, Object> thing = new LinkedHashMap<>();
        put(thing, "key", holding.key());
        put(thing, "resource", holding.resource().equals(holding.key()) ? "" : holding.resource());
        put(thing, "name", holding.name().equals(holding.resource()) ? "" : holding.name());
        put(thing, "removal", words(holding.removal()));
        put(thing, "access", holding.removal().access());
        put(thing, "revoked", holding.removal().revoked());
        put(thing, "notifies", holding.notifies());
        put(thing, "began", holding.beginning().name().toLowerCase(Locale.ROOT));
        put(thing, "found", holding.found());
        put(thing, "left", holding.left());
        put(thing, "others", holding.others());
        put(thing, "doubt", holding.doubt());
        put(thing, "leftover", holding.leftover());
        put(thing, "fields", Objects.requireNonNullElse(holding.fields(), Map.of()));
        return thing;
    }

    private static void put(Map<String, Object> map, String key, Object value) {
        if (!value.equals("") && !value.equals(List.of()) && !value.equals(Map.of()) && !value.equals(false)) {
            map.put(key, value);
        }
    }

    /** The kind of a removal, followed by its arguments. */
    public static List<String> words(Removal removal) {
        List<String> words = new ArrayList<>(List.of(removal.kind()));
        words.addAll(removal.arguments());
        return words;
    }

    /**
     * Reads the object at the parser's current token.
     *
     * @throws IOException if it is not a ledger
     */
    public static Ledger read(JsonParser parser) throws IOException {
        return ledger(as(Map.class, JsonTrees.read(parser)));
    }

    /** One line of JSON. */
    static String line(LedgerChange change) {
        Map<String, Object> stored = of(change.added());
        put(stored, "ended", change.ended().stream().sorted().toList());
        return RecordJson.line(stored);
    }

    /** Reads the result of {@link #line}. */
    static LedgerChange change(String line) throws IOException {
        try (JsonParser parser = new JsonFactory().createParser(line)) {
            parser.nextToken();
            Map<?, ?> stored = as(Map.class, JsonTrees.read(parser));
            return new LedgerChange(ledger(stored), Set.copyOf(texts(stored, "ended")), Map.of(), Map.of());
        }
    }

    private static Ledger ledger(Map<?, ?> stored) throws IOException {
        List<LedgerEntry> holdings = new ArrayList<>();
        for (Object item : as(List.class, stored.get("groups"))) {
            Map<?, ?> group = as(Map.class, item);
            Applied applied = new Applied(
                    text(group, "module", ""),
                    text(group, "workspace", ""),
                    text(group, "node", ""),
                    group.containsKey("commit") && !group.containsKey("revisions")
                            ? List.of(text(group, "commit", ""))
                            : texts(group, "revisions"),
                    texts(group, "null_facts"),
                    texts(group, "data_only"));
            for (Object thing : as(List.class, group.get("things"))) {
                holdings.add(holding(as(Map.class, thing), applied, Boolean.TRUE.equals(group.get("has_fields"))));
            }
        }
        return new Ledger(
                holdings,
                mapping(stored.get("handlers")),
                stored.containsKey("latest") ? mapping(stored.get("latest")) : Map.of(),
                stored.containsKey("access") ? records(stored.get("access")) : Map.of());
    }

    private static Map<String, AccessRecord> records(@Nullable Object value) throws IOException {
        Map<String, AccessRecord> records = new TreeMap<>();
        Map<?, ?> workspaces = as(Map.class, value);
        for (Map.Entry<?, ?> workspace : workspaces.entrySet()) {
            Map<?, ?> record = as(Map.class, workspace.getValue());
            Map<String, AccessRecord.Span> grants = new TreeMap<>();
            for (Object item : as(List.class, record.get("groups"))) {
                Map<?, ?> group = as(Map.class, item);
                AccessRecord.Span span = new AccessRecord.Span(
                        text(group, "module", ""),
                        texts(group, "given"),
                        texts(group, "ended"),
                        Boolean.TRUE.equals(group.get("unaware")));
                texts(group, "grants").forEach(grant -> grants.put(grant, span));
            }
            records.put(as(String.class, workspace.getKey()), new AccessRecord(text(record, "unrecorded", ""), grants));
        }
        return records;
    }

    private static Map<String, String> mapping(@Nullable Object value) throws IOException {
        Map<String, String> texts = new TreeMap<>();
        Map<?, ?> entries = as(Map.class, value);
        for (Map.Entry<?, ?> entry : entries.entrySet()) {
            texts.put(as(String.class, entry.getKey()), as(String.class, entry.getValue()));
        }
        return texts;
    }

    private static LedgerEntry holding(Map<?, ?> thing, Applied applied, boolean hasFields) throws IOException {
        String key = as(String.class, thing.get("key"));
        String resource = text(thing, "resource", key);
        List<String> removal = texts(thing, "removal");
        return new LedgerEntry(
                key,
                resource,
                text(thing, "name", resource),
                new Removal(
                        as(String.class, removal.isEmpty() ? null : removal.get(0)),
                        removal.subList(1, removal.size()),
                        Boolean.TRUE.equals(thing.get("access")),
                        Boolean.TRUE.equals(thing.get("revoked"))),
                texts(thing, "notifies"),
                applied,
                switch (text(thing, "began", "")) {
                    case "created" -> LedgerEntry.Beginning.CREATED;
                    case "changed" -> LedgerEntry.Beginning.CHANGED;
                    case "found" -> LedgerEntry.Beginning.FOUND;
                    default -> LedgerEntry.Beginning.UNKNOWN;
                },
                text(thing, "found", ""),
                text(thing, "left", ""),
                texts(thing, "others"),
                text(thing, "doubt", ""),
                Boolean.TRUE.equals(thing.get("leftover")),
                thing.containsKey("fields") ? mapping(thing.get("fields")) : hasFields ? Map.of() : null);
    }

    private static String text(Map<?, ?> map, String key, String otherwise) throws IOException {
        return map.containsKey(key) ? as(String.class, map.get(key)) : otherwise;
    }

    private static List<String> texts(Map<?, ?> map, String key) throws IOException {
        List<String> texts = new ArrayList<>();
        if (map.containsKey(key)) {
            for (Object item : as(List.class, map.get(key))) {
                texts.add(as(String.class, item));
            }
        }
        return texts;
    }

    private static <T> T as(Class<T> type, @Nullable Object value) throws IOException {
        if (value == null || !type.isInstance(value)) {
            throw new IOException(Messages.text("LedgerJson.invalid"));
        }
        return type.cast(value);
    }
}
