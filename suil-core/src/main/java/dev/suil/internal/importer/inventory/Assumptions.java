package dev.suil.internal.importer.inventory;

import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the templates that have a value in the workspace, although Ansible may fail on them. Ansible evaluates a
 * variable as a whole before it takes a part, and sets {@code ansible_host} itself only while it runs a task.
 */
final class Assumptions {

    private static final int DEEPEST = 100;
    private static final Optional<Note.Kind> PART = Optional.of(Note.Kind.PART);

    private final Function<String, @Nullable HostValues> hosts;
    private final IdentityHashMap<HostValues, Map<Value, Optional<Note.Kind>>> known = new IdentityHashMap<>();

    /** @param hosts finds a host by its name in the inventory */
    Assumptions(Function<String, @Nullable HostValues> hosts) {
        this.hosts = hosts;
    }

    /** What the converted value of {@code scalar} assumes; empty for nothing. */
    Optional<Note.Kind> of(Scalar scalar, HostValues host) {
        return host.isTemplate(scalar) && host.of(scalar).isExact() ? of(scalar, host, 0) : Optional.empty();
    }

    private Optional<Note.Kind> of(Value value, HostValues host, int depth) {
        Map<Value, Optional<Note.Kind>> ofHost = known.computeIfAbsent(host, key -> new IdentityHashMap<>());
        // A value that is reached again before it has a result refers to itself.
        Optional<Note.Kind> before = ofHost.putIfAbsent(value, PART);
        if (before != null) {
            return before;
        }
        Optional<Note.Kind> found = depth > DEEPEST ? PART : inside(value, host, depth + 1);
        ofHost.put(value, found);
        return found;
    }

    private Optional<Note.Kind> inside(Value value, HostValues host, int depth) {
        if (value instanceof Mapping mapping) {
            return first(IntStream.range(0, mapping.entries().size())
                    .mapToObj(i -> of(mapping.entries().value(i), host, depth)));
        } else if (value instanceof Sequence list) {
            return first(list.items().stream().map(item -> of(item, host, depth)));
        }
        if (!(value instanceof Scalar template) || !host.isTemplate(value)) {
            return HostValues.isLocked(value) ? PART : Optional.empty();
        }
        Note.@Nullable Kind note = host.of(template).note();
        if (note == Note.Kind.EXPRESSION || note == Note.Kind.UNDEFINED) {
            return PART;
        }
        return first(Interpolation.parse(template.text()).orElseThrow().paths().stream()
                .map(KeyPath::segments)
                .map(keys -> named(keys, host, depth)));
    }

    private Optional<Note.Kind> named(List<String> keys, HostValues host, int depth) {
        HostValues other = keys.get(0).equals("hostvars") && keys.size() > 2 ? hosts.apply(keys.get(1)) : null;
        if (other != null) {
            return named(keys.subList(2, keys.size()), other, depth);
        }
        Value variable = host.variables().get(keys.get(0));
        if (variable != null) {
            return of(variable, host, depth);
        }
        return keys.get(0).equals("ansible_host") ? Optional.of(Note.Kind.ADDRESS) : Optional.empty();
    }

    private static Optional<Note.Kind> first(Stream<Optional<Note.Kind>> found) {
        return found.filter(Optional::isPresent).findFirst().orElse(Optional.empty());
    }
}
