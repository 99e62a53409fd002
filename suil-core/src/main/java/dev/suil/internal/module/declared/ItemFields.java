package dev.suil.internal.module.declared;

import dev.suil.SuilException;
import dev.suil.data.Origin;
import dev.suil.internal.binding.RecordField;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.Retries;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.IdleFields;
import dev.suil.internal.types.contract.RunAs;
import dev.suil.resource.Bytes;
import dev.suil.resource.Command;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The {@code fields()} of a declared resource. They are computed at the first use, because a run does not need them. */
public final class ItemFields extends AbstractMap<String, Object> {

    private static final String BUILT_IN = SuilException.class.getPackageName() + ".internal.types.";

    private final Resource resource;
    private final @Nullable ResourceType item;
    private final Map<String, Bytes> read;
    private final Set<String> fromData;
    private final Function<ResourceType, List<Resource>> build;
    private volatile @Nullable Map<String, Object> fields;

    /**
     * @param item the item that declared the resource; null if Java code created the resource itself
     * @param read the content that the item's type has read, by its path in the module
     */
    public ItemFields(Resource resource, @Nullable ResourceType item, Map<String, Bytes> read) {
        this(resource, item, read, Set.of(), other -> List.of());
    }

    /**
     * @param fromData the fields whose values the data decides
     * @param build makes the resources of another item, with the files of this item's module
     */
    public ItemFields(
            Resource resource,
            @Nullable ResourceType item,
            Map<String, Bytes> read,
            Set<String> fromData,
            Function<ResourceType, List<Resource>> build) {
        this.build = build;
        this.fromData = fromData;
        this.resource = resource;
        this.item = item;
        this.read = read;
    }

    /** Declares a resource that no item of a module has made. Every node applies it, with one try. */
    public static DeclaredResource declare(
            Resource resource, List<String> notifies, boolean optional, @Nullable Origin place) {
        return new DeclaredResource(
                resource,
                notifies,
                optional,
                place,
                false,
                Retries.NONE,
                null,
                new ItemFields(resource, null, Map.of()));
    }

    /** Declares a required resource. If it fails, the run stops on that node. */
    public static DeclaredResource declare(Resource resource, List<String> notifies, @Nullable Origin place) {
        return declare(resource, notifies, false, place);
    }

    /** The warnings about the {@link IdleFields} of an item. It has none if its fields are not all known. */
    public static List<String> warnings(Map<String, Object> fields) {
        return idle(fields).stream().map(IdleFields.Idle::warning).toList();
    }

    public static List<IdleFields.Idle> idle(Map<String, Object> fields) {
        if (!(fields instanceof ItemFields own) || !(own.item instanceof IdleFields type)) {
            return List.of();
        }
        return type.idleFields().stream()
                .filter(idle -> Collections.disjoint(idle.causes(), own.fromData))
                .toList();
    }

    /**
     * The resource of an item with the fields of all {@code declarations} of one object; empty unless items of one type made them.
     *
     * @throws ResourceType.BadResource if the type refuses these fields together
     */
    public static Optional<Resource> merged(List<Map<String, Object>> declarations) {
        List<ItemFields> all = new ArrayList<>();
        for (Map<String, Object> fields : declarations) {
            if (!(fields instanceof ItemFields own)) {
                return Optional.empty();
            }
            // The names of files mean something only in their own module.
            all.add(own.read.isEmpty() ? all.size() : 0, own);
        }
        ItemFields first = all.get(0);
        @Nullable Object item = first.item;
        for (ItemFields next : all) {
            if (item == null || next.item == null || item.getClass() != next.item.getClass()) {
                return Optional.empty();
            }
            item = MergedItems.of(item, next.item);
        }
        return first.build.apply((ResourceType) Objects.requireNonNull(item)).stream()
                .filter(one -> one.id().equals(first.resource.id()))
                .findFirst();
    }

    @Override
    public Set<Map.Entry<String, Object>> entrySet() {
        Map<String, Object> known = fields;
        if (known == null) {
            known = Collections.unmodifiableMap(compute());
            fields = known;
        }
        return known.entrySet();
    }

    private Map<String, Object> compute() {
        Map<String, Object> all = new LinkedHashMap<>();
        Resource inner = BuiltInResource.innermost(resource);
        ResourceType type =
                item == null && inner instanceof Record && inner instanceof ResourceType itself ? itself : item;
        if (type != null) {
            addParts(type, null, TypeRecord.of(type.getClass()).name(), all);
            boolean only = read.size() == 1 && !all.containsKey("content");
            // Each file of a built-in folder is a resource of its own, and has only its own content.
            if (read.size() == 1 || !type.getClass().getName().startsWith(BUILT_IN)) {
                read.forEach((path, content) -> all.put(only ? "content" : path, content));
            }
        }
        if (type != null && type.getClass().getName().startsWith(BUILT_IN) && inner instanceof BuiltInResource own) {
            Map<String, Object> part = new LinkedHashMap<>(own.fields(all));
            all.clear();
            all.putAll(part);
        } else if (inner instanceof BuiltInResource own) {
            all.putAll(own.fields(Map.of()));
        } else if (!(inner instanceof Record)) {
            all.putIfAbsent("value", converted(inner));
        } else if (!inner.equals(type)) {
            Map<String, Object> parts = new LinkedHashMap<>();
            addParts(inner, "", null, parts);
            parts.forEach((name, value) -> {
                if (!value.equals(all.get(name))) {
                    all.put(all.containsKey(name) ? inner.id().type() + "." + name : name, value);
                }
            });
        }
        if (resource instanceof RunAs other) {
            all.put("as", other.user());
        }
        return all;
    }

    /**
     * @param prefix starts each name; null for an item, whose nested records only group its fields
     * @param first the name of the first field; null to keep its own
     */
    private static void addParts(
            Object record, @Nullable String prefix, @Nullable String first, Map<String, Object> fields) {
        RecordComponent[] parts = RecordJson.components((Record) record).toArray(RecordComponent[]::new);
        for (int i = 0; i < parts.length; i++) {
            String name = i == 0 && first != null
                    ? first
                    : Objects.toString(prefix, "") + RecordField.key(parts[i].getName());
            Object value = value(record, parts[i]);
            if (value instanceof BuiltInResource own) {
                fields.put(name, own.id().toString());
                own.fields(Map.of()).forEach((key, part) -> fields.put(name + "." + key, part));
            } else if (value != null && RecordField.isGroup(value.getClass())) {
                addParts(value, prefix == null ? null : name + ".", i == 0 ? first : null, fields);
            } else if (parts[i].getType() != boolean.class || Boolean.TRUE.equals(value)) {
                plain(value).ifPresent(set -> fields.put(name, set));
            }
        }
    }

    static @Nullable Object value(Object record, RecordComponent part) {
        Method accessor = part.getAccessor();
        try {
            return accessor.trySetAccessible() ? accessor.invoke(record) : record.toString();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** A bound value as the value of a field; empty if it is not set. */
    public static Optional<Object> plain(@Nullable Object value) {
        return value instanceof Optional<?> optional
                ? plain(optional.orElse(null))
                : Optional.ofNullable(value).map(ItemFields::converted);
    }

    private static Object converted(Object value) {
        if (value instanceof String || value instanceof Boolean || value instanceof Number || value instanceof Bytes) {
            return value;
        } else if (value instanceof byte[] bytes) {
            return Bytes.of(bytes);
        } else if (value instanceof Command command) {
            return command.shell() ? command.line() : command.words();
        } else if (value instanceof Enum<?> word) {
            return word.name().toLowerCase(Locale.ROOT);
        } else if (value instanceof Duration time) {
            return time.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
        } else if (value instanceof Path path) {
            return String.valueOf(path.getFileName()); // each revision is in another folder
        } else if (value instanceof Collection<?> items) {
            Stream<Object> all = items.stream().flatMap(one -> plain(one).stream());
            return (items instanceof Set ? all.sorted(Comparator.comparing(Object::toString)) : all).toList();
        }
        boolean ordered =
                value instanceof Map<?, ?> map && map.keySet().spliterator().hasCharacteristics(Spliterator.ORDERED);
        Map<String, Object> entries = ordered ? new LinkedHashMap<>() : new TreeMap<>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, one) -> plain(one).ifPresent(set -> entries.put(String.valueOf(key), set)));
        } else if (value instanceof BuiltInResource own) {
            entries.put(own.id().type(), own.id().name());
            entries.putAll(own.fields(Map.of()));
        } else if (RecordField.isGroup(value.getClass())) {
            addParts(value, "", null, entries);
        } else {
            // The default text of an object ends with a number that differs each time.
            return value.toString().replaceFirst("(\\$\\$Lambda.*|@[0-9a-f]+)$", "");
        }
        return Collections.unmodifiableMap(entries);
    }

    /** Omits the values, which are secrets in the rendering that is applied. */
    @Override
    public String toString() {
        return keySet().toString();
    }
}
