package dev.suil.internal.moduletest;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.support.data.Truth;
import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.internal.types.facts.Ident;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.internal.types.paths.FileState;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.FactSource;
import dev.suil.resource.Facts;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The facts for a simulated node. Anything that the test case does not specify is absent from the node. */
public final class StubFacts {

    private static final List<String> OWN = List.of("from", "outputs");

    private final Mapping state;
    private final KeyPath path;
    private final Problems problems;

    /**
     * @param state the {@code state} of the test case
     * @param path the path of the state
     */
    StubFacts(Mapping state, KeyPath path, Problems problems) {
        this.state = state;
        this.path = path;
        this.problems = problems;
    }

    /**
     * Returns the simulated node's facts.
     *
     * @param wanted the facts that are asked for
     * @param resources the resources that were applied, if the case says {@code from: applied}
     */
    Facts facts(Set<Fact<?, ?>> wanted, List<DeclaredResource> resources) {
        Map<FactSource<?, ?>, Set<Fact<?, ?>>> asked = new LinkedHashMap<>();
        wanted.forEach(fact -> asked.computeIfAbsent(fact.source(), source -> new LinkedHashSet<>())
                .add(fact));
        Map<Fact<?, ?>, Object> known = new HashMap<>();
        asked.forEach((source, facts) -> answer(source, facts, known));
        Facts facts = Facts.of(known);
        Value from = state.entries().get("from");
        if (from instanceof Scalar word && word.text().equals("applied")) {
            facts = applied(facts, resources);
        } else if (from != null && !(from instanceof Scalar word && word.text().equals("empty"))) {
            problems.add(TestCase.bad(from.origin(), path.child("from"), Messages.text("StubFacts.invalidFrom")));
        }
        unknownSources(asked);
        Map<Fact<?, ?>, Object> stated = new HashMap<>();
        for (Map.Entry<FactSource<?, ?>, Set<Fact<?, ?>>> source : asked.entrySet()) {
            stated.putAll(stated(source.getKey(), source.getValue(), facts));
        }
        return facts.with(stated);
    }

    /** The answer of a host that has nothing. */
    public static Object nothing(Fact<?, ?> fact) {
        return AnswerShape.of(fact.source()).nothing();
    }

    /** The state of an empty node after everything was applied. */
    private static Facts applied(Facts nothing, List<DeclaredResource> resources) {
        // After a package is installed, any file may exist. Files that no resource has changed then count as missing,
        // so a second apply creates what the resources declare.
        return appliedOnce(appliedOnce(nothing, resources), resources);
    }

    private static Facts appliedOnce(Facts before, List<DeclaredResource> resources) {
        Facts facts = before;
        for (DeclaredResource declared : resources) {
            try {
                facts = facts.with(declared.resource().plan(facts, false).predicted());
            } catch (RuntimeException e) {
                // this cannot be applied to an empty node; planning reports it again, with its own message
                return facts;
            }
        }
        Map<Fact<?, ?>, Object> settled = new HashMap<>();
        for (Fact<?, ?> fact : facts.all()) {
            if (FileState.UNKNOWN.equals(facts.get(fact))) {
                settled.put(fact, FileState.ABSENT);
            }
        }
        return facts.with(settled);
    }

    private <K, V> void answer(FactSource<K, V> source, Set<Fact<?, ?>> facts, Map<Fact<?, ?>, Object> known) {
        Optional<Value> output = output(source.name());
        if (output.isPresent()) {
            List<K> keys = new ArrayList<>();
            facts.forEach(fact -> keys.add(key(fact)));
            try {
                byte[] bytes = TestCase.text(output.get()).getBytes(StandardCharsets.UTF_8);
                source.parse(bytes, keys).forEach((key, value) -> known.put(new Fact<>(source, key), value));
            } catch (FactException e) {
                problems.add(
                        TestCase.bad(output.get().origin(), path.child("outputs"), String.valueOf(e.getMessage())));
            }
        }
        for (Fact<?, ?> fact : facts) {
            known.computeIfAbsent(fact, missing -> AnswerShape.of(source).nothing());
        }
    }

    @SuppressWarnings("unchecked") // a fact's key type matches its source
    private static <K> K key(Fact<?, ?> fact) {
        return (K) fact.key();
    }

    private Optional<Value> output(String source) {
        return state.entries().get("outputs") instanceof Mapping outputs
                ? Optional.ofNullable(outputs.entries().get(source))
                : Optional.empty();
    }

    private Map<Fact<?, ?>, Object> stated(FactSource<?, ?> source, Set<Fact<?, ?>> asked, Facts facts) {
        Map<Fact<?, ?>, Object> stated = new HashMap<>();
        Value all = state.entries().get(source.name());
        if (!(all instanceof Mapping mapping)) {
            if (all != null) {
                problems.add(TestCase.bad(
                        all.origin(), path.child(source.name()), Messages.text("StubFacts.expectedStates")));
            }
            return stated;
        }
        Set<String> names = new TreeSet<>();
        asked.forEach(fact -> names.add(AnswerShape.name(fact.key())));
        Entries<Value> entries = mapping.entries();
        for (int i = 0; i < entries.size(); i++) {
            String name = entries.key(i);
            KeyPath at = path.child(source.name()).child(name);
            if (!names.contains(name)) {
                problems.add(TestCase.bad(entries.keyOrigin(i), at, Messages.text("StubFacts.unusedFact", name))
                        .withHint(Suggest.hint(name, names)));
                continue;
            }
            Value value = entries.value(i);
            for (Fact<?, ?> fact : asked) {
                if (AnswerShape.name(fact.key()).equals(name)) {
                    answer(source, facts.get(fact), value, at).ifPresent(answer -> stated.put(fact, answer));
                }
            }
        }
        return stated;
    }

    private Optional<Object> answer(FactSource<?, ?> source, Object before, Value stated, KeyPath at) {
        try {
            AnswerShape shape = AnswerShape.of(source);
            if (stated instanceof Scalar scalar && scalar.text().equals("absent")) {
                return Optional.of(shape.nothing());
            } else if (before instanceof Boolean) {
                return Optional.of(AnswerShape.isTrue(stated));
            } else if (stated instanceof Mapping mapping) {
                return Optional.of(
                        before instanceof FileState file ? FileShape.with(file, mapping) : shape.with(before, mapping));
            }
            throw new IllegalArgumentException(Messages.text("StubFacts.expectedMapping", shape.components()));
        } catch (IllegalArgumentException e) {
            problems.add(TestCase.bad(stated.origin(), at, String.valueOf(e.getMessage())));
            return Optional.empty();
        }
    }

    private void unknownSources(Map<FactSource<?, ?>, Set<Fact<?, ?>>> asked) {
        List<String> known = new ArrayList<>(OWN);
        asked.keySet().forEach(source -> known.add(source.name()));
        TestCase.unknown(state.entries(), known, path, problems);
    }

    /** Reads the state of a file, with keys that are easier to write than those of {@link FileState}. */
    private static final class FileShape {

        static FileState with(FileState before, Mapping stated) {
            ArrayEntries.Builder<Value> others = new ArrayEntries.Builder<>();
            byte[] content = null;
            FileState.Type type = before.exists() ? before.type() : FileState.Type.FILE;
            int mode = before.exists() ? before.mode() : 0644;
            String target = before.target();
            for (int i = 0; i < stated.entries().size(); i++) {
                Value value = stated.entries().value(i);
                String text = value instanceof Sequence ? "" : TestCase.text(value);
                switch (stated.entries().key(i)) {
                    case "content" -> content = text.getBytes(StandardCharsets.UTF_8);
                    case "mode" -> mode = Integer.parseInt(text.replaceFirst("^0o?", ""), 8);
                    case "type" -> type = FileState.Type.valueOf(text.toUpperCase(Locale.ROOT));
                    case "target" -> {
                        type = FileState.Type.LINK;
                        target = text;
                    }
                    default ->
                        others.add(stated.entries().key(i), stated.entries().keyOrigin(i), value);
                }
            }
            FileState shaped = new FileState(
                    type,
                    mode,
                    before.exists() ? before.owner() : AnswerShape.ROOT,
                    before.exists() ? before.group() : AnswerShape.ROOT,
                    content == null ? before.size() : content.length,
                    content == null ? before.sha256() : Bytes.of(content).sha256(),
                    content == null ? before.content() : Bytes.of(content),
                    type == FileState.Type.LINK ? target : null);
            return (FileState)
                    new AnswerShape(FileState.class).with(shaped, new Mapping(others.build(), stated.origin()));
        }
    }

    /**
     * Reads the answers of a fact source from a test, using their record components. It uses reflection, so that it
     * also works for sources in jars. The answers only have to be booleans, strings or records.
     *
     * @param type the type of the answers
     */
    private record AnswerShape(Class<?> type) {

        static final Ident ROOT = new Ident("root", 0L);

        static AnswerShape of(FactSource<?, ?> source) {
            List<Type> parents = new ArrayList<>(List.of(source.getClass().getGenericInterfaces()));
            parents.add(source.getClass().getGenericSuperclass());
            for (Type parent : parents) {
                if (parent instanceof ParameterizedType given
                        && Set.of(FactSource.class, BuiltInSource.class, PerKeySource.class)
                                .contains(given.getRawType())) {
                    Type answer = given.getActualTypeArguments()[1];
                    if ((answer instanceof ParameterizedType generic ? generic.getRawType() : answer)
                            instanceof Class<?> type) {
                        return new AnswerShape(type);
                    }
                }
            }
            throw new IllegalArgumentException(Messages.text("StubFacts.sourceNeedsOutput", source.name()));
        }

        /** The name that tests use for a key: the key itself, or its first part. */
        static String name(Object key) {
            if (key instanceof Collection<?> words) {
                return words.stream().map(String::valueOf).collect(Collectors.joining(" "));
            } else if (key instanceof Record && key.getClass().getRecordComponents().length > 0) {
                Object first = value(key, key.getClass().getRecordComponents()[0]);
                return first == null ? "" : name(first);
            }
            return key.toString();
        }

        String components() {
            return type.isRecord()
                    ? Arrays.stream(type.getRecordComponents())
                            .map(RecordComponent::getName)
                            .collect(Collectors.joining(", "))
                    : type.getSimpleName();
        }

        /** The answer if nothing exists on the node. */
        Object nothing() {
            for (Field field : type.getFields()) {
                if (Modifier.isStatic(field.getModifiers())
                        && field.getType() == type
                        && List.of("ABSENT", "NOT_FOUND", "NONE", "NOTHING").contains(field.getName())) {
                    return constant(field);
                }
            }
            return empty(type);
        }

        /** {@code before}, with the components in {@code stated} replaced. */
        Object with(Object before, Mapping stated) {
            if (!type.isRecord()) {
                throw new IllegalArgumentException(Messages.text("StubFacts.needsOutput"));
            }
            Map<String, @Nullable Object> values = new LinkedHashMap<>();
            for (RecordComponent component : type.getRecordComponents()) {
                values.put(component.getName(), value(before, component));
                // if a test describes something, it exists
                if (List.of("exists", "installed").contains(component.getName())
                        && component.getType() == boolean.class) {
                    values.put(component.getName(), true);
                }
            }
            Entries<Value> entries = stated.entries();
            for (RecordComponent component : type.getRecordComponents()) {
                Value value = entries.get(component.getName());
                if (value != null) {
                    values.put(component.getName(), read(value, component.getType()));
                }
            }
            for (int i = 0; i < entries.size(); i++) {
                if (!values.containsKey(entries.key(i))) {
                    throw new IllegalArgumentException(
                            Messages.text("StubFacts.unknownKey", entries.key(i), components()));
                }
            }
            return make(values.values().toArray());
        }

        static boolean isTrue(Value stated) {
            @Nullable Boolean word = stated instanceof Scalar scalar ? Truth.ofWord(scalar.text()) : null;
            if (word == null) {
                throw new IllegalArgumentException(Messages.text("StubFacts.expectedBoolean"));
            }
            return word;
        }

        private static @Nullable Object read(Value value, Class<?> type) {
            if (value instanceof Sequence sequence) {
                List<String> texts =
                        sequence.items().stream().map(TestCase::text).toList();
                return type == Set.class ? new TreeSet<>(texts) : texts;
            } else if (value instanceof Scalar scalar && scalar.isNull()) {
                return type.isPrimitive() ? empty(type) : null;
            }
            String text = TestCase.text(value);
            if (type == boolean.class || type == Boolean.class) {
                return isTrue(value);
            } else if (type == long.class || type == Long.class) {
                return Long.valueOf(text);
            } else if (type == int.class || type == Integer.class) {
                return Integer.valueOf(text);
            } else if (type == Ident.class) {
                return text.equals("root") ? ROOT : Ident.of(text);
            } else if (type == Bytes.class) {
                return Bytes.of(text);
            } else if (type == Optional.class) {
                return Optional.of(text);
            } else if (type.isEnum()) {
                return Arrays.stream(type.getEnumConstants())
                        .filter(constant -> constant.toString().equalsIgnoreCase(text))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException(Messages.text(
                                "StubFacts.unknownChoice", text, Arrays.toString(type.getEnumConstants()))));
            }
            return text;
        }

        private static Object empty(Class<?> type) {
            if (type == boolean.class || type == Boolean.class) {
                return false;
            } else if (type == long.class) {
                return 0L;
            } else if (type == int.class) {
                return 0;
            } else if (type == List.class || type == Collection.class) {
                return List.of();
            } else if (type == Set.class) {
                return Set.of();
            } else if (type == Map.class) {
                return Map.of();
            } else if (type == Optional.class) {
                return Optional.empty();
            } else if (type == String.class) {
                return "";
            } else if (type.isRecord()) {
                List<@Nullable Object> values = new ArrayList<>();
                for (RecordComponent component : type.getRecordComponents()) {
                    boolean known = component.getType().isPrimitive()
                            || Collection.class.isAssignableFrom(component.getType())
                            || component.getType() == Map.class
                            || component.getType() == Optional.class
                            || component.getType() == String.class
                                    && !component.getAnnotatedType().isAnnotationPresent(Nullable.class);
                    values.add(known ? empty(component.getType()) : null);
                }
                return new AnswerShape(type).make(values.toArray());
            }
            throw new IllegalArgumentException(Messages.text("StubFacts.noEmptyValue", type.getSimpleName()));
        }

        private Object make(@Nullable Object[] values) {
            Class<?>[] types = Arrays.stream(type.getRecordComponents())
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new);
            try {
                Constructor<?> constructor = type.getDeclaredConstructor(types);
                constructor.setAccessible(true);
                return constructor.newInstance(values);
            } catch (ReflectiveOperationException | RuntimeException e) {
                throw new IllegalArgumentException(Messages.text("StubFacts.invalidValue", type.getSimpleName()), e);
            }
        }

        private static Object constant(Field field) {
            try {
                field.setAccessible(true);
                return Objects.requireNonNull(field.get(null));
            } catch (IllegalAccessException e) {
                throw new IllegalArgumentException(Messages.text("StubFacts.unreadable", field), e);
            }
        }

        private static @Nullable Object value(Object record, RecordComponent component) {
            try {
                component.getAccessor().setAccessible(true);
                return component.getAccessor().invoke(record);
            } catch (ReflectiveOperationException e) {
                throw new IllegalArgumentException(Messages.text("StubFacts.unreadable", component), e);
            }
        }
    }
}
