package dev.suil.internal.module.declared;

import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.binding.Binder;
import dev.suil.internal.binding.RecordBinding;
import dev.suil.internal.binding.RecordField;
import dev.suil.internal.support.problem.OwnCode;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.resource.Command;
import dev.suil.resource.Description;
import dev.suil.resource.ResourceType;
import dev.suil.resource.ResourceType.BadResource;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A resource type: a record that implements {@link ResourceType}. Its class is loaded when the type is first used. */
public final class TypeRecord {

    /** The file in a jar that lists its resource types. */
    private static final String SERVICE = "META-INF/services/" + ResourceType.class.getName();

    private final String name;
    private final String className;
    private final ClassLoader loader;
    private @Nullable List<RecordField> components;
    private @Nullable Shape shape;
    private volatile @Nullable Class<?> loaded;

    private TypeRecord(String className, ClassLoader loader) {
        String simple = className.substring(Math.max(className.lastIndexOf('.'), className.lastIndexOf('$')) + 1);
        int suffix = simple.endsWith("Type") ? 4 : simple.endsWith("Resource") ? 8 : 0;
        this.name = RecordField.key(simple.substring(0, simple.length() - suffix));
        this.className = className;
        this.loader = loader;
    }

    public static TypeRecord of(Class<? extends ResourceType> type) {
        return new TypeRecord(type.getName(), type.getClassLoader());
    }

    /** The built-in types, and those from other jars on suil's class path. */
    public static List<TypeRecord> installed() {
        return installed(ResourceType.class.getClassLoader(), List.of());
    }

    /**
     * The built-in types, those that the jars of {@code loader} list, and {@code given}. The built-in ones have a list of
     * their own, with relative names: a shaded jar keeps only one file of services, and may move the packages.
     */
    public static List<TypeRecord> installed(ClassLoader loader, List<Class<? extends ResourceType>> given) {
        String types = SuilException.class.getPackageName() + ".internal.types.";
        List<TypeRecord> all = new ArrayList<>();
        for (String name : Bundled.text(TypeRecord.class, "/dev/suil/types.txt").split("\n", 0)) {
            all.add(new TypeRecord(types + name, TypeRecord.class.getClassLoader()));
        }
        Set<String> listed = new LinkedHashSet<>();
        try {
            for (URL list : Collections.list(loader.getResources(SERVICE))) {
                read(list.openStream(), listed);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        listed.forEach(name -> all.add(new TypeRecord(name, loader)));
        given.forEach(type -> all.add(of(type)));
        return all;
    }

    /** The types that {@code jars} list. */
    public static List<TypeRecord> in(URLClassLoader jars) throws IOException {
        Set<String> names = new LinkedHashSet<>();
        for (URL jar : jars.getURLs()) {
            try (URLClassLoader alone = new URLClassLoader(new URL[] {jar}, null)) {
                InputStream list = alone.getResourceAsStream(SERVICE);
                if (list != null) {
                    read(list, names);
                }
            }
        }
        return names.stream().map(name -> new TypeRecord(name, jars)).toList();
    }

    private static void read(InputStream list, Set<String> names) throws IOException {
        try (list) {
            new String(list.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.replaceFirst("#.*", "").strip())
                    .filter(line -> !line.isEmpty())
                    .forEach(names::add);
        }
    }

    /** The key that declares it in a {@code module.yaml}: {@code wait_for} for {@code WaitForType}. */
    public String name() {
        return name;
    }

    public String description() {
        Description description = type().getAnnotation(Description.class);
        return description == null ? "" : description.value();
    }

    /** The fields, excluding the key that names the type. */
    public List<RecordField> fields() {
        return components().subList(1, components().size());
    }

    private synchronized Shape shape() {
        if (shape == null) {
            shape = Shape.of(type());
        }
        return shape;
    }

    private synchronized List<RecordField> components() {
        if (components == null) {
            components = RecordField.of(type());
        }
        return components;
    }

    /**
     * The record's class.
     *
     * @throws LinkageError if it cannot be used
     */
    public Class<?> type() {
        Class<?> known = loaded;
        if (known == null) {
            known = load();
            loaded = known;
        }
        return known;
    }

    private Class<?> load() {
        try {
            Class<?> type = Class.forName(className, true, loader);
            if (!type.isRecord()
                    || !ResourceType.class.isAssignableFrom(type)
                    || type.getRecordComponents().length == 0) {
                throw new LinkageError(
                        Messages.text("TypeRecord.notResourceType", className, ResourceType.class.getName()));
            }
            return type;
        } catch (ClassNotFoundException e) {
            throw new NoClassDefFoundError(className);
        }
    }

    /**
     * The records that an item declares; none if there are problems.
     *
     * @param about the value of the key that names the type
     * @param given the other fields
     * @param path the path of the item
     * @param place the location of the item
     */
    public List<ResourceType> bind(
            Value about,
            Map<String, Value> given,
            @Nullable Origin place,
            KeyPath path,
            boolean confidential,
            Problems problems) {
        Problems wrong = new Problems();
        Binder binder = Binder.ofFields(confidential, wrong);
        Map<String, @Nullable Object> values = new HashMap<>();
        for (RecordField field : fields()) {
            Value value = given.get(field.name());
            int before = wrong.list().size();
            Object bound = value == null
                    ? field.absent()
                    : binder.value(value, field.component().getGenericType(), path.child(field.name()), value.origin());
            if (bound == null && wrong.list().size() == before) {
                wrong.add(missing(field, place, path));
            }
            values.put(field.name(), bound);
        }
        RecordField key = components().get(0);
        List<Value> each =
                key.type() == String.class && about instanceof Sequence names ? names.items() : List.of(about);
        List<@Nullable Object> keys = new ArrayList<>();
        for (Value one : each) {
            keys.add(
                    key.type() == String.class && one instanceof Scalar name
                            ? name.text()
                            : binder.value(one, key.component().getGenericType(), path.child(name()), one.origin()));
        }
        problems.addAll(wrong.list());
        if (!wrong.isEmpty()) {
            return List.of();
        }
        checkTogether(given, Boolean.TRUE.equals(values.get("absent")), about);
        Shape made = shape();
        List<ResourceType> records = new ArrayList<>();
        for (Object one : keys) {
            values.put(key.name(), one);
            records.add((ResourceType) made.make(values));
        }
        return records;
    }

    /** The known fields of an item that cannot be bound as a whole. Invalid values are reported, and left out. */
    public Map<String, Object> knownFields(Map<String, Value> given, KeyPath path, Problems problems) {
        Binder binder = Binder.ofFields(false, problems);
        Map<String, Object> known = new LinkedHashMap<>();
        for (RecordField field : fields()) {
            Optional.ofNullable(given.get(field.name()))
                    .map(value -> binder.value(
                            value, field.component().getGenericType(), path.child(field.name()), value.origin()))
                    .filter(bound -> !bound.equals(field.absent()))
                    .flatMap(ItemFields::plain)
                    .ifPresent(value -> known.put(field.name(), value));
        }
        return known;
    }

    /** Creates the problem for a required field that has no value. */
    public Problem missing(RecordField field, @Nullable Origin place, KeyPath path) {
        return ItemProblem.at(place, path.child(name()), Messages.text("TypeRecord.missingField", name(), field.name()))
                .withHint(field.description());
    }

    private void checkTogether(Map<String, Value> given, boolean absent, Value about) {
        boolean isCommand = components().get(0).type() == Command.class;
        int names = about instanceof Sequence sequence && !isCommand
                ? sequence.items().size()
                : 1;
        if (names > 1 && components().get(0).isSingle()) {
            throw new BadResource(Messages.text("TypeRecord.expectedOneName", names));
        }
        for (RecordField field : absent || names > 1 ? fields() : List.<RecordField>of()) {
            if (given.containsKey(field.name())) {
                if (absent && !field.name().equals("absent") && !field.canBeWithAbsent()) {
                    throw new BadResource(Messages.text("TypeRecord.conflictsWithAbsent", field.name()));
                } else if (names > 1 && field.isSingle()) {
                    throw new BadResource(Messages.text("TypeRecord.singleItemField", field.name(), name()));
                }
            }
        }
    }

    /**
     * How a record is created.
     *
     * @param parts each component's field name, or its shape if it is a nested record of fields
     */
    private record Shape(Constructor<?> constructor, List<Object> parts) {

        static Shape of(Class<?> type) {
            try {
                return new Shape(
                        RecordBinding.constructor(type),
                        Arrays.stream(type.getRecordComponents())
                                .map(part -> RecordField.isGroup(part.getType())
                                        ? of(part.getType())
                                        : RecordField.key(part.getName()))
                                .toList());
            } catch (NoSuchMethodException e) {
                throw new AssertionError("every record has this constructor", e);
            }
        }

        Object make(Map<String, @Nullable Object> values) {
            @Nullable Object[] arguments = new @Nullable Object[parts.size()];
            for (int i = 0; i < arguments.length; i++) {
                arguments[i] = parts.get(i) instanceof Shape group ? group.make(values) : values.get(parts.get(i));
            }
            try {
                return constructor.newInstance(arguments);
            } catch (InvocationTargetException e) {
                if (e.getCause() instanceof BadResource bad) {
                    throw bad;
                }
                if (e.getCause() instanceof RuntimeException own && OwnCode.threw(own)) {
                    throw own;
                }
                throw new BadResource(String.valueOf(e.getCause()));
            } catch (ReflectiveOperationException e) {
                throw new BadResource(Messages.text("TypeRecord.cannotConstruct", e));
            }
        }
    }
}
