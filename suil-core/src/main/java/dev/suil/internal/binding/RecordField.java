package dev.suil.internal.binding;

import dev.suil.resource.Command;
import dev.suil.resource.Description;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A field of an item, described by a component of a record.
 *
 * @param name its key in a {@code module.yaml}
 */
public record RecordField(String name, RecordComponent component) {

    /** The fields of {@code type}. If a component is itself a record of fields, its fields are included. */
    public static List<RecordField> of(Class<?> type) {
        return Arrays.stream(type.getRecordComponents())
                .flatMap(component -> isGroup(component.getType())
                        ? of(component.getType()).stream()
                        : Stream.of(new RecordField(key(component.getName()), component)))
                .toList();
    }

    /** Whether a component of {@code type} contains several fields. */
    public static boolean isGroup(Class<?> type) {
        return type.isRecord() && type != Command.class && !new Scalars().takes(type);
    }

    /** The key in {@code module.yaml}: {@code file_mode} for {@code fileMode}, {@code default} for {@code default_}. */
    public static String key(String name) {
        StringBuilder key = new StringBuilder();
        for (char c : name.toCharArray()) {
            if (Character.isUpperCase(c) && !key.isEmpty()) {
                key.append('_');
            }
            key.append(Character.toLowerCase(c));
        }
        return name.endsWith("_") ? key.substring(0, key.length() - 1) : key.toString();
    }

    /** The type of the value, without the {@link Optional} around it. */
    public Class<?> type() {
        return Binder.raw(
                component.getType() == Optional.class
                        ? Binder.argument(component.getGenericType(), 0)
                        : component.getGenericType());
    }

    public boolean isRequired() {
        return absent() == null;
    }

    /** The value of a field that is not set; null if the field is required. */
    @Nullable
    public Object absent() {
        return component.getType() == Optional.class
                ? Optional.empty()
                : component.getType() == boolean.class ? Boolean.FALSE : null;
    }

    public String description() {
        Description description = annotation();
        return description == null ? "" : description.value();
    }

    public boolean canBeWithAbsent() {
        Description description = annotation();
        return description != null && description.withAbsent();
    }

    public boolean isCondition() {
        Description description = annotation();
        return description != null && description.condition();
    }

    public boolean isSingle() {
        Description description = annotation();
        return description != null && description.single();
    }

    private @Nullable Description annotation() {
        return component.getAnnotation(Description.class);
    }
}
