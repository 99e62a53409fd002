package dev.suil.internal.binding;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Value;
import dev.suil.internal.support.problem.OwnCode;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts a mapping to a record. {@link JsonProperty} can give a component another key. Without it, {@code maxSize}
 * also takes {@code max_size}, if the mapping lacks {@code maxSize} and no other component has that key.
 */
public record RecordBinding(Binder binder, Type generic, Mapping mapping, KeyPath path) {

    private Class<?> type() {
        return Binder.raw(generic);
    }

    /** The keys that a record accepts; none if the type is not a record. */
    public static List<String> keys(Class<?> type) {
        return type.isRecord()
                ? Arrays.stream(type.getRecordComponents())
                        .map(RecordBinding::key)
                        .toList()
                : List.of();
    }

    /** The record; null if there is a problem. */
    @Nullable
    Object bind() {
        Map<String, RecordComponent> components = new LinkedHashMap<>();
        for (RecordComponent component : type().getRecordComponents()) {
            components.put(keyInMapping(component), component);
        }
        int before = binder.found();
        Entries<Value> entries = mapping.entries();
        for (int i = 0; i < entries.size(); i++) {
            if (!components.containsKey(entries.key(i)) && !isIgnored(entries.key(i))) {
                unknown(entries.key(i), entries.keyOrigin(i), components);
            }
        }
        @Nullable Object[] values = new @Nullable Object[components.size()];
        int position = 0;
        for (Map.Entry<String, RecordComponent> component : components.entrySet()) {
            Value value = entries.get(component.getKey());
            values[position++] = binder.value(
                    value,
                    Generics.in(generic, component.getValue().getGenericType()),
                    path.child(component.getKey()),
                    value == null ? mapping.origin() : value.origin());
        }
        return binder.found() > before ? null : construct(values);
    }

    private String keyInMapping(RecordComponent component) {
        String key = key(component);
        if (mapping.entries().get(key) != null
                || key.equals(key.toLowerCase(Locale.ROOT))
                || !key.equals(component.getName())) {
            return key;
        }
        String words = key.replaceAll("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])", "_")
                .toLowerCase(Locale.ROOT);
        JsonIgnoreProperties ignored = type().getAnnotation(JsonIgnoreProperties.class);
        boolean free = mapping.entries().get(words) != null
                && !keys(type()).contains(words)
                && (ignored == null || !List.of(ignored.value()).contains(words));
        return free ? words : key;
    }

    private boolean isIgnored(String key) {
        JsonIgnoreProperties ignored = type().getAnnotation(JsonIgnoreProperties.class);
        return ignored != null
                && (ignored.ignoreUnknown() || List.of(ignored.value()).contains(key));
    }

    private static String key(RecordComponent component) {
        JsonProperty property = component.getAccessor().getAnnotation(JsonProperty.class);
        return property == null || property.value().isEmpty() ? component.getName() : property.value();
    }

    private void unknown(String key, Origin place, Map<String, RecordComponent> components) {
        binder.problem(Problem.of(ProblemCode.MODULE_CONFIG, place, Messages.text("ModulesFile.unknownKey", key))
                .withPath(path.child(key))
                .withHint(Suggest.hint(key, components.keySet())));
    }

    private @Nullable Object construct(@Nullable Object[] values) {
        try {
            return constructor(type()).newInstance(values);
        } catch (InvocationTargetException e) {
            refused(e.getCause());
            return null;
        } catch (ReflectiveOperationException | RuntimeException e) {
            binder.problem(
                    mapping.origin(), path, Messages.text("RecordBinding.cannotConstruct", type().getSimpleName(), e));
            return null;
        }
    }

    /** The constructor that takes all components. The record need not be public. */
    public static Constructor<?> constructor(Class<?> type) throws NoSuchMethodException {
        Class<?>[] types = Arrays.stream(type.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        Constructor<?> constructor = type.getDeclaredConstructor(types);
        constructor.setAccessible(true);
        return constructor;
    }

    /**
     * Reports why the record's constructor rejected the values. The exception's message may contain a value, even a
     * secret.
     */
    private void refused(@Nullable Throwable cause) {
        String message = cause == null || cause.getMessage() == null || binder.confidential()
                ? Messages.text("RecordBinding.invalidValues", type().getSimpleName())
                : cause.getMessage();
        binder.problem(Problem.of(ProblemCode.MODULE_CONFIG, mapping.origin(), message)
                .withPath(path)
                .withCause(cause != null && binder.confidential() ? OwnCode.withoutMessages(cause) : cause));
    }
}
