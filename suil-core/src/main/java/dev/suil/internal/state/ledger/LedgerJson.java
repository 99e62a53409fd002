package dev.suil.internal.state.ledger;

import com.fasterxml.jackson.core.JsonParser;
import dev.suil.internal.json.JsonTrees;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.support.problem.StoredFormat;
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
 * The stored form of a {@link Ledger}: a list of groups, each with what its objects have in common. Empty fields are left
 * out.
 */
public final class LedgerJson {

    private LedgerJson() {}

    /** Returns maps, lists and strings. */
    public static Map<String, Object> of(Ledger ledger) {
        List<Object> groups = new ArrayList<>();
        List<Object> list = new ArrayList<>();
        @Nullable Applied last = null;
        boolean hasFields = false;
        for (LedgerEntry entry : ledger.entries()) {
            Applied applied = entry.applied();
            if (last == null
                    || !applied.isSame(last)
                    || !applied.revisions().equals(last.revisions())
                    || !applied.records().equals(last.records())
                    || hasFields != (entry.fields() != null)) {
                list = new ArrayList<>();
                hasFields = entry.fields() != null;
                groups.add(group(applied, hasFields, list));
                last = applied;
            }
            list.add(stored(entry));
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

    private static Map<String, Object> group(Applied applied, boolean hasFields, List<Object> list) {
        Map<String, Object> group = new LinkedHashMap<>();
        put(group, "module", applied.module());
        put(group, "workspace", applied.workspace());
        put(group, "node", applied.node());

        put(group, "revisions", applied.revisions());
        put(group, "null_facts", applied.nullFacts());
        put(group, "data_only", applied.dataOnly());
        put(group, "adopted", applied.adopted());
        put(group, "records", applied.records());
        put(group, "has_fields", hasFields);
        group.put("things", list);
        return group;
    }

    private static Map<String, Object> stored(LedgerEntry entry) {
        Map<String, Object> stored = new LinkedHashMap<>();
        put(stored, "key", entry.key());
        put(stored, "resource", entry.resource().equals(entry.key()) ? "" : entry.resource());
        put(stored, "name", entry.name().equals(entry.resource()) ? "" : entry.name());
        put(stored, "removal", words(entry.removal()));
        put(stored, "access", entry.removal().access());
        put(stored, "revoked", entry.removal().revoked());
        put(stored, "notifies", entry.notifies());
        put(stored, "began", entry.provenance().name().toLowerCase(Locale.ROOT));
        put(stored, "found", entry.found());
        put(stored, "left", entry.left());
        put(stored, "others", entry.others());
        put(stored, "doubt", entry.holdReason());
        put(stored, "leftover", entry.leftover());
        put(stored, "fields", Objects.requireNonNullElse(entry.fields(), Map.of()));
        put(stored, "download", entry.download());
        put(stored, "real", entry.resolved().last());
        put(
                stored,
                "earlier",
                entry.resolved().earlier().stream().map(LedgerJson::stored).toList());
        return stored;
    }

    private static Map<String, Object> stored(ResolvedPaths.Earlier file) {
        Map<String, Object> stored = new LinkedHashMap<>();
        put(stored, "real", file.path());
        put(stored, "began", file.provenance().name().toLowerCase(Locale.ROOT));
        put(stored, "found", file.found());
        put(stored, "left", file.left());
        return stored;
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
     * Reads the result of {@link #of}, as {@link JsonTrees} gives it.
     *
     * @throws IOException if it is not a ledger
     */
    public static Ledger read(@Nullable Object tree) throws IOException {
        return ledger(as(Map.class, tree));
    }

    /** One line of JSON. */
    static String line(LedgerChange change) {
        Map<String, Object> stored = of(change.added());
        put(stored, "ended", change.ended().stream().sorted().toList());
        return RecordJson.line(stored);
    }

    /** Reads the result of {@link #line}. */
    static LedgerChange change(String line) throws IOException {
        try (JsonParser parser = StoredFormat.json().createParser(line)) {
            parser.nextToken();
            Map<?, ?> stored = as(Map.class, JsonTrees.read(parser));
            return new LedgerChange(ledger(stored), Set.copyOf(texts(stored, "ended")), Map.of(), Map.of(), Map.of());
        }
    }

    private static Ledger ledger(Map<?, ?> stored) throws IOException {
        List<LedgerEntry> entries = new ArrayList<>();
        for (Object item : as(List.class, stored.get("groups"))) {
            Map<?, ?> group = as(Map.class, item);
            Applied applied = new Applied(
                    text(group, "module", ""),
                    text(group, "workspace", ""),
                    text(group, "node", ""),
                    texts(group, "revisions"),
                    texts(group, "null_facts"),
                    texts(group, "data_only"),
                    Boolean.TRUE.equals(group.get("adopted")),
                    group.get("records") instanceof String records ? records : "");
            for (Object one : as(List.class, group.get("things"))) {
                entries.add(entry(as(Map.class, one), applied, Boolean.TRUE.equals(group.get("has_fields"))));
            }
        }
        return new Ledger(
                entries,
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

    private static LedgerEntry entry(Map<?, ?> stored, Applied applied, boolean hasFields) throws IOException {
        String key = as(String.class, stored.get("key"));
        String resource = text(stored, "resource", key);
        List<String> removal = texts(stored, "removal");
        return new LedgerEntry(
                key,
                resource,
                text(stored, "name", resource),
                new Removal(
                        as(String.class, removal.isEmpty() ? null : removal.get(0)),
                        removal.subList(1, removal.size()),
                        Boolean.TRUE.equals(stored.get("access")),
                        Boolean.TRUE.equals(stored.get("revoked"))),
                texts(stored, "notifies"),
                applied,
                provenance(stored),
                text(stored, "found", ""),
                text(stored, "left", ""),
                texts(stored, "others"),
                text(stored, "doubt", ""),
                Boolean.TRUE.equals(stored.get("leftover")),
                stored.containsKey("fields") ? mapping(stored.get("fields")) : hasFields ? Map.of() : null,
                text(stored, "download", ""),
                resolved(stored));
    }

    private static LedgerEntry.Provenance provenance(Map<?, ?> stored) throws IOException {
        return switch (text(stored, "began", "")) {
            case "created" -> LedgerEntry.Provenance.CREATED;
            case "changed" -> LedgerEntry.Provenance.CHANGED;
            case "found" -> LedgerEntry.Provenance.FOUND;
            default -> LedgerEntry.Provenance.UNKNOWN;
        };
    }

    private static ResolvedPaths resolved(Map<?, ?> stored) throws IOException {
        if (!stored.containsKey("real")) {
            return ResolvedPaths.NONE;
        }
        List<ResolvedPaths.Earlier> earlier = new ArrayList<>();
        List<?> items = stored.containsKey("earlier") ? as(List.class, stored.get("earlier")) : List.of();
        for (Object item : items) {
            Map<?, ?> file = as(Map.class, item);
            earlier.add(new ResolvedPaths.Earlier(
                    text(file, "real", ""), provenance(file), text(file, "found", ""), text(file, "left", "")));
        }
        return new ResolvedPaths(text(stored, "real", ""), List.copyOf(earlier));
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
