package dev.suil.internal.check.diff;

import dev.suil.SuilException;
import dev.suil.diff.Difference;
import dev.suil.internal.plan.ContentDiff;
import dev.suil.internal.plan.ValueDigest;
import dev.suil.internal.secret.Redactor;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.base.FileContent;
import dev.suil.internal.types.packages.PackageState;
import dev.suil.resource.Bytes;
import dev.suil.resource.Change;
import dev.suil.resource.Command;
import dev.suil.resource.DeclaredResource;
import dev.suil.resource.Operation;
import dev.suil.resource.ResourceId;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The values of a declared resource by name, as a string or as {@link Bytes}. It works for any type, since all are records. */
final class ResourceFields {

    /** These components only hold the value of the one that they are in. */
    private static final Set<String> UNNAMED = Set.of("bytes", "words", "value");

    /** What these hold follows from other fields or resources. */
    private static final Set<String> DERIVED =
            Set.of("manager", "spared", "sparesSecond", "kept", "others", "items", "secret");

    /** The components that a module's author knows by another name. */
    private static final Map<String, String> WRITTEN = Map.of("Create.home", "create_home", "Retries.times", "retries");

    private final Map<String, Object> fields = new LinkedHashMap<>();

    private ResourceFields() {}

    static Map<String, Object> of(DeclaredResource declared) {
        ResourceFields fields = new ResourceFields();
        fields.add("value", declared.resource());
        fields.add("notify", declared.notifies());
        fields.add("optional", declared.optional());
        fields.add("once", declared.once());
        if (declared.retries().times() > 0) {
            fields.add("retries", declared.retries());
        }
        return fields.fields;
    }

    static Map<String, Object> of(Operation handler) {
        ResourceFields fields = new ResourceFields();
        fields.add("script", handler.script());
        fields.add("stdin", handler.input());
        fields.add("as", handler.user());
        return fields.fields;
    }

    private void add(String name, @Nullable Object value) {
        if (value instanceof Optional<?> optional) {
            add(name, optional.orElse(null));
        } else if (value instanceof Command command) {
            put(
                    name,
                    String.join(
                            command.words().stream().anyMatch(word -> word.contains(" ")) ? "\n" : " ",
                            command.words()));
        } else if (value instanceof Path path) {
            put(name, String.valueOf(path.getFileName())); // each revision is in another folder
        } else if (value instanceof Record record && !(value instanceof ResourceId)) {
            addParts(name, record);
        } else if (value instanceof Map<?, ?> map) {
            map.entrySet().stream()
                    .sorted(Comparator.comparing(entry -> String.valueOf(entry.getKey())))
                    .forEach(entry -> add(name + "." + entry.getKey(), entry.getValue()));
        } else if (value instanceof Collection<?> items) {
            Stream<String> texts = items.stream().map(ResourceFields::text);
            List<String> all = (items instanceof Set ? texts.sorted() : texts).toList();
            boolean lines = all.stream().anyMatch(text -> text.contains(", ") || text.length() > 40);
            put(name, all.isEmpty() ? null : lines ? String.join("\n", all) + "\n" : String.join(", ", all));
        } else if (value instanceof byte[] bytes) {
            put(name, Bytes.of(bytes));
        } else {
            put(name, value == null || value instanceof Bytes ? value : text(value));
        }
    }

    private void addParts(String name, Record record) {
        RecordComponent[] parts = record.getClass().getRecordComponents();
        boolean own = record.getClass().getName().startsWith(SuilException.class.getPackageName() + ".internal.");
        if (parts.length == 0 || record instanceof PackageState) {
            put("state", record.getClass().getSimpleName().toLowerCase(Locale.ROOT));
        }
        for (RecordComponent part : parts) {
            String key = WRITTEN.getOrDefault(
                    record.getClass().getSimpleName() + "." + part.getName(),
                    part.getName().replaceAll("(?<=[a-z])(?=[A-Z])", "_").toLowerCase(Locale.ROOT));
            if (!own || !DERIVED.contains(part.getName())) {
                add(
                        record instanceof FileContent && part.getType() == Bytes.class
                                ? "content"
                                : UNNAMED.contains(key) && parts.length == 1 ? name : key,
                        value(record, part));
            }
        }
    }

    /** A field without a value keeps its name, so that the same field has the same name in both versions. */
    private void put(String name, @Nullable Object value) {
        String free = name;
        for (int i = 2; fields.containsKey(free); i++) {
            free = name + " " + i;
        }
        fields.put(free, value == null ? Missing.VALUE : value);
    }

    /** Stands for a field without a value. */
    enum Missing {
        VALUE
    }

    private static String text(@Nullable Object value) {
        if (value instanceof Record record && !(value instanceof ResourceId)) {
            return Stream.of(record.getClass().getRecordComponents())
                    .map(part -> text(value(record, part)))
                    .filter(text -> !text.isEmpty())
                    .collect(Collectors.joining(" "));
        } else if (value instanceof Bytes || value instanceof byte[]) {
            return ValueDigest.EXACT.of(value);
        } else if (value instanceof Duration time) {
            return time.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
        } else if (value instanceof Enum<?> word) {
            return word.name().toLowerCase(Locale.ROOT);
        }
        // The default text of an object ends with a number that differs each time.
        return value == null
                ? ""
                : value instanceof String text
                        ? text
                        : value.toString().replaceFirst("(\\$\\$Lambda.*|@[0-9a-f]+)$", "");
    }

    private static @Nullable Object value(Record record, RecordComponent part) {
        Method accessor = part.getAccessor();
        try {
            return accessor.trySetAccessible() ? accessor.invoke(record) : record.toString();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The fields that differ. Of a new resource, those are the ones that say something beyond its name. */
    static List<Difference.Detail> details(Map<String, Object> before, Map<String, Object> after, String name) {
        List<Difference.Detail> details = new ArrayList<>();
        Set<String> names = new LinkedHashSet<>(after.keySet());
        names.addAll(before.keySet());
        for (String field : names) {
            Object old = before.getOrDefault(field, Missing.VALUE);
            Object now = after.getOrDefault(field, Missing.VALUE);
            boolean obvious = before.isEmpty()
                    && (field.equals("notify")
                            || field.equals("create_home") && now.equals("true")
                            || List.of("false", "", name).contains(now));
            if (!old.equals(now) && !obvious) {
                details.add(detail(field, old, now));
            }
        }
        return details;
    }

    private static Difference.Detail detail(String field, Object old, Object now) {
        if (field.matches("password( \\d)?")) {
            return new Difference.Detail(
                    field,
                    old == Missing.VALUE ? null : Redactor.MARK,
                    now == Missing.VALUE ? null : Redactor.MARK,
                    null);
        } else if (Stream.of(old, now)
                .noneMatch(value -> value instanceof Bytes || value.toString().contains("\n"))) {
            return new Difference.Detail(
                    field,
                    old == Missing.VALUE ? null : old.toString(),
                    now == Missing.VALUE ? null : now.toString(),
                    null);
        }
        Bytes from = bytes(old);
        Bytes to = bytes(now);
        String diff = from.isInMemory()
                ? ContentDiff.whole(Change.Content.of(field, old == Missing.VALUE ? null : from.toArray(), to))
                : Messages.text("ContentDiff.tooLong", size(from), size(to)) + "\n";
        return diff.isEmpty()
                ? new Difference.Detail(field, old == Missing.VALUE ? null : "", now == Missing.VALUE ? null : "", null)
                : new Difference.Detail(field, null, null, diff);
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
