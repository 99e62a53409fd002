package dev.suil.ssh.internal.node.record;

import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.declared.Desired;
import dev.suil.internal.secret.PlainSecretMask;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.ssh.PlannedLeftover;
import dev.suil.ssh.internal.node.SafeText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Hides the unencrypted passwords of the data in a node's record. Its changes have the mask already. */
final class RecordMask {

    private final SafeText safe;

    /** The names of resources that have a password, such as that of a line, each with its masked form. */
    private final Map<String, String> names = new LinkedHashMap<>();

    RecordMask(SafeText safe, List<Desired> desired, List<PlannedLeftover> leftovers) {
        this.safe = safe;
        Stream.concat(
                        desired.stream()
                                .flatMap(module -> module.resources().stream())
                                .map(item -> item.id().name()),
                        // That of a leftover starts with its type.
                        leftovers.stream()
                                .map(one -> one.name().substring(one.name().indexOf(' ') + 1)))
                .forEach(name -> {
                    String masked = PlainSecretMask.ofName(name);
                    if (!masked.equals(name)) {
                        names.put(safe.of(name), safe.of(masked));
                    }
                });
    }

    <T> T of(T value) {
        return names.isEmpty() ? value : safe.replacing(names).all(value);
    }

    static Mapping config(Mapping config) {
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
