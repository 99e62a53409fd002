package dev.suil.internal.diff;

import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.plan.show.FieldRows;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.types.folder.CopiedTree;
import dev.suil.resource.Bytes;
import dev.suil.resource.Operation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Compares the fields of two resources, handlers or nodes. */
final class ResourceFields {

    /** A list with a longer item has a line for each item. */
    private static final int SHORT_ITEM = 40;

    private static final int SHORT_TEXT = 200;

    private ResourceFields() {}

    /** The fields and options. Each entry of a mapping is a field, such as {@code environment.PORT}. */
    static Map<String, Object> of(DeclaredResource declared) {
        Map<String, Object> fields = new LinkedHashMap<>();
        declared.fields().forEach((name, value) -> add(name, value, fields));
        CopiedTree.of(declared.resource()).ifPresent(files -> fields.put(CopiedTree.FIELD, files));
        options(declared).forEach((name, value) -> add(name, value, fields));
        return fields;
    }

    static Map<String, Object> options(DeclaredResource declared) {
        Map<String, Object> options = new LinkedHashMap<>();
        if (!declared.notifies().isEmpty()) {
            options.put("notify", declared.notifies());
        }
        if (declared.optional()) {
            options.put("optional", true);
        }
        if (declared.once()) {
            options.put("once", true);
        }
        if (declared.retries().times() > 0) {
            options.put("retries", declared.retries().times());
            options.put("delay", declared.retries().delay().toSeconds());
        }
        return options;
    }

    /** The fields of a handler; none if the module does not have it. */
    static Map<String, Object> of(Declarations module, String handler) {
        Map<String, Object> fields = new LinkedHashMap<>();
        Operation operation = module.handlers().get(handler);
        Map<String, Object> written = module.handlerFields().get(handler);
        if (written != null) {
            written.forEach((name, value) -> add(name, value, fields));
        } else if (operation != null) {
            add("command", operation.script(), fields);
            add(
                    "stdin",
                    Optional.ofNullable(operation.inputBytes())
                            .or(() -> Optional.ofNullable(operation.input()).map(Bytes::of))
                            .orElse(null),
                    fields);
            add(
                    "timeout",
                    operation.timeout() == null ? null : operation.timeout().toSeconds(),
                    fields);
        }
        add("as", operation == null ? null : operation.user(), fields);
        add("go_back", module.rollsBack().get(handler), fields);
        return fields;
    }

    private static void add(String name, @Nullable Object value, Map<String, Object> fields) {
        if (value instanceof Map<?, ?> map && !map.isEmpty()) {
            map.forEach((key, one) -> add(name + "." + key, one, fields));
        } else if (value instanceof List<?> items
                && items.stream().anyMatch(one -> !(one instanceof String || one instanceof Number))) {
            for (int i = 0; i < items.size(); i++) {
                add(name + "." + i, items.get(i), fields);
            }
        } else if (value != null) {
            fields.putIfAbsent(name, value);
        }
    }

    /** The fields that differ. */
    static List<ChangeRow> details(Map<String, Object> before, Map<String, Object> after) {
        List<ChangeRow> details = new ArrayList<>();
        Set<String> names = new LinkedHashSet<>(after.keySet());
        names.addAll(before.keySet());
        for (String field : names) {
            Object old = before.get(field);
            Object now = after.get(field);
            if (now instanceof CopiedTree || old instanceof CopiedTree) {
                CopiedTree.changes(before, after).forEach(change -> details.add(FieldRows.of(change)));
            } else if (!Objects.equals(old, now)) {
                details.add(FieldRows.of(field, readable(field, old), readable(field, now)));
            }
        }
        return details;
    }

    /** Turns a list into text, and also the bytes of a short field such as a user's comment. */
    private static @Nullable Object readable(String field, @Nullable Object value) {
        if (value instanceof List<?> items) {
            List<String> all = items.stream().map(String::valueOf).toList();
            boolean lines = all.stream().anyMatch(text -> text.contains(", ") || text.length() > SHORT_ITEM);
            return all.isEmpty() ? "[]" : lines ? String.join("\n", all) + "\n" : String.join(", ", all);
        } else if (value instanceof Bytes bytes && !field.equals("content") && bytes.length() <= SHORT_TEXT) {
            String text = new String(bytes.toArray(), StandardCharsets.UTF_8);
            return text.matches("[^\\p{Cc}\\uFFFD]*") ? text : value;
        }
        return value;
    }
}
