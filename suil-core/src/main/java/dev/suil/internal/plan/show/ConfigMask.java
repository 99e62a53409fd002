package dev.suil.internal.plan.show;

import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.secret.PlainSecretMask;
import dev.suil.internal.support.data.ArrayEntries;

/** Hides the unencrypted passwords in the configuration that a node's record keeps. */
public final class ConfigMask {

    private ConfigMask() {}

    /** The {@code PATH=VALUE} of a {@code --set}, without a password. */
    public static String ofOverride(String override) {
        String[] parts = override.split("=", 2);
        return parts.length < 2 ? override : parts[0] + "=" + PlainSecretMask.of(parts[0], parts[1]);
    }

    /** The name of a resource as records have it. */
    public static String ofName(String resource) {
        return PlainSecretMask.ofName(resource);
    }

    public static Mapping of(Mapping config) {
        return (Mapping) masked("", config);
    }

    private static Value masked(String key, Value value) {
        if (value instanceof Mapping mapping) {
            Entries<Value> entries = mapping.entries();
            ArrayEntries.Builder<Value> shown = new ArrayEntries.Builder<>();
            for (int i = 0; i < entries.size(); i++) {
                shown.add(entries.key(i), entries.keyOrigin(i), masked(entries.key(i), entries.value(i)));
            }
            return new Mapping(shown.build(), mapping.origin());
        } else if (value instanceof Sequence list) {
            return new Sequence(
                    list.items().stream().map(item -> masked(key, item)).toList(), list.origin());
        } else if (value instanceof Scalar scalar && !scalar.isNull() && !isSmallNumber(scalar)) {
            String text = PlainSecretMask.of(key, scalar.text());
            return text.equals(scalar.text()) ? value : Scalar.text(text, scalar.origin());
        }
        return value;
    }

    /** Such as {@code first_pass: 20}. A PIN has four digits. */
    private static boolean isSmallNumber(Scalar scalar) {
        return scalar.type() == Scalar.Type.INTEGER && scalar.text().length() < 4;
    }
}
