package dev.suil.internal.types.fields;

import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Two values for one field, in two declarations of one object. */
public final class FieldConflict {

    /** They only say where content and modes come from. The results are fields too. */
    private static final Set<String> INDIRECT = Set.of("template", "source", "file_mode");

    private static final int SHOWN = 60;

    private FieldConflict() {}

    /** Compares the fields that both have. The first only names the object, in any spelling, unless it is all that a type has. */
    public static Optional<String> in(Map<String, Object> earlier, Map<String, Object> later) {
        if (earlier.containsKey("absent") != later.containsKey("absent")) {
            return Optional.of(Messages.text("Combination.onlyOneAbsent"));
        }
        return all(earlier.keySet().stream()
                .skip(
                        Stream.of(earlier, later).allMatch(item -> item.size() == (item.containsKey("as") ? 2 : 1))
                                ? 0
                                : 1)
                .filter(field -> !INDIRECT.contains(field))
                .map(field -> of(field, earlier.get(field), later.get(field)))
                .toList());
    }

    /** The field with both values; empty if they are equal, or if one is not set. */
    public static Optional<String> of(String field, @Nullable Object earlier, @Nullable Object later) {
        if (earlier == null || later == null || earlier.equals(later)) {
            return Optional.empty();
        } else if (field.matches(".*password|secrets")) {
            return Optional.of(field);
        }
        List<String> first = lines(earlier);
        List<String> second = lines(later);
        int line = 0;
        while (line < first.size() - 1
                && line < second.size() - 1
                && first.get(line).equals(second.get(line))) {
            line++;
        }
        String name = line == 0 ? field : Messages.text("Combination.inLine", field, line + 1);
        return Optional.of(Messages.text("Combination.values", name, shown(second.get(line)), shown(first.get(line))));
    }

    /** The reason to refuse both declarations; empty if none of the {@code conflicts} is one. */
    public static Optional<String> all(List<Optional<String>> conflicts) {
        return Optional.of(conflicts.stream().flatMap(Optional::stream).collect(Collectors.joining("; ")))
                .filter(fields -> !fields.isEmpty())
                .map(fields -> Messages.text("Combination.differentFields", fields));
    }

    /** Like {@link #all}, for one field. */
    public static Optional<String> only(String field, @Nullable Object earlier, @Nullable Object later) {
        return all(List.of(of(field, earlier, later)));
    }

    /** Each line keeps its line break, which may be the whole difference. */
    private static List<String> lines(Object value) {
        String text = value instanceof Boolean flag ? (flag ? "yes" : "no") : value.toString();
        if (value instanceof Bytes bytes) {
            text = bytes.isInMemory()
                    ? new String(bytes.toArray(), StandardCharsets.UTF_8)
                    : "sha256:" + bytes.sha256();
        }
        return List.of(text.split("(?<=\n)", -1));
    }

    private static String shown(String line) {
        return (line.length() > SHOWN ? line.substring(0, SHOWN) + "..." : line).replace("\n", "\\n");
    }
}
