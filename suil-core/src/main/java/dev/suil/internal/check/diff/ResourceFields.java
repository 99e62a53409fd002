package dev.suil.internal.check.diff;

import dev.suil.diff.Difference;
import dev.suil.internal.declared.Declarations;
import dev.suil.internal.plan.ContentDiff;
import dev.suil.internal.secret.PlainSecretMask;
import dev.suil.internal.secret.Redactor;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.WholeContent;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.folder.CopiedTree;
import dev.suil.resource.Bytes;
import dev.suil.resource.Change;
import dev.suil.resource.Operation;
import dev.suil.resource.UnknownField;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the fields of two resources, handlers or nodes. */
final class ResourceFields {

    /** A list with a longer item has a line for each item. */
    private static final int SHORT_ITEM = 40;

    private static final int SHORT_TEXT = 200;

    /** Stands for a field without a value. */
    private enum Missing {
        VALUE
    }

    private ResourceFields() {}

    private static Difference.Detail detail(StepChange change) {
        Change view = change.view();
        if (view instanceof Change.Attribute paths) {
            return new Difference.Detail(paths.what(), paths.from(), paths.to(), null);
        }
        WholeContent lines = (WholeContent) view;
        Bytes old = Bytes.of(Objects.requireNonNull(lines.from()));
        return new Difference.Detail(
                lines.what(), null, null, masked(ContentDiff.whole(lines), old, Bytes.of(lines.to())));
    }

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
    static List<Difference.Detail> details(Map<String, Object> before, Map<String, Object> after) {
        List<Difference.Detail> details = new ArrayList<>();
        Set<String> names = new LinkedHashSet<>(after.keySet());
        names.addAll(before.keySet());
        for (String field : names) {
            Object old = before.getOrDefault(field, Missing.VALUE);
            Object now = after.getOrDefault(field, Missing.VALUE);
            if (now instanceof CopiedTree || old instanceof CopiedTree) {
                CopiedTree.changes(before, after).forEach(change -> details.add(detail(change)));
            } else if (!old.equals(now)) {
                details.add(detail(field, readable(field, old), readable(field, now)));
            }
        }
        return details;
    }

    /** Turns a list into text, and also the bytes of a short field such as a user's comment. */
    private static Object readable(String field, Object value) {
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

    private static Difference.Detail detail(String field, Object old, Object now) {
        boolean hidden = PlainSecretMask.hidesField(field) && !(old instanceof Boolean || now instanceof Boolean);
        if (hidden
                || Stream.of(old, now)
                        .noneMatch(value ->
                                value instanceof Bytes || value.toString().contains("\n"))) {
            return new Difference.Detail(field, shown(old, hidden), shown(now, hidden), null);
        }
        Bytes from = bytes(old);
        Bytes to = bytes(now);
        String diff = from.isInMemory()
                ? ContentDiff.whole(WholeContent.of(field, old == Missing.VALUE ? null : from.toArray(), to))
                : Messages.text("ContentDiff.tooLong", size(from), size(to)) + "\n";
        return diff.isEmpty()
                ? new Difference.Detail(field, old == Missing.VALUE ? null : "", now == Missing.VALUE ? null : "", null)
                : new Difference.Detail(field, null, null, masked(diff, from, to));
    }

    private static @Nullable String shown(Object value, boolean hidden) {
        return value == Missing.VALUE ? null : hidden ? hidden(value) : PlainSecretMask.of(value.toString());
    }

    /** A value that comes from a secret looks like the secrets of a plan. */
    private static String hidden(Object value) {
        String text = new String(bytes(value).toArray(), StandardCharsets.UTF_8).strip();
        return PlainSecretMask.of("password", text).equals(text) || value instanceof UnknownField
                ? Redactor.MARK
                : PlainSecretMask.MARK;
    }

    private static String masked(String diff, Bytes from, Bytes to) {
        boolean key = diff.startsWith("@@")
                && Stream.of(from, to)
                        .anyMatch(one ->
                                PlainSecretMask.hasPrivateKey(new String(one.toArray(), StandardCharsets.UTF_8)));
        return ContentDiff.withoutLoneCr(PlainSecretMask.ofDiff(diff, key));
    }

    private static String size(Bytes content) {
        return Messages.text("ContentDiff.size", content.length(), content.sha256());
    }

    private static Bytes bytes(Object value) {
        String text = value == Missing.VALUE ? "" : value.toString();
        return value instanceof Bytes bytes
                ? bytes
                : Bytes.of(text.isEmpty() || text.endsWith("\n") ? text : text + "\n");
    }
}
