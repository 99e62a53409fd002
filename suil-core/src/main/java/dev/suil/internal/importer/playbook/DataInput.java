package dev.suil.internal.importer.playbook;

import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.resolve.RoleDefaults;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Reference;
import dev.suil.internal.yaml.ReferenceReader;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Where the data gets a variable of a module from, apart from the inventory.
 *
 * @param given the value of a play or a parameter; null for none
 * @param roots if the data holds {@code given}: for each variable in it, whether it is in {@code vars}. Otherwise null
 * @param fallback the default; null for none
 * @param isStored whether the data holds {@code fallback}
 */
record DataInput(
        @Nullable Assignment given,
        @Nullable Map<String, Boolean> roots,
        @Nullable Assignment fallback,
        boolean isStored) {

    private static final Pattern INSERTED = Pattern.compile("\\{\\{\\s*(([A-Za-z_]\\w*)(?:\\.\\w+)*)\\s*}}");
    private static final String HOST = "inventory_hostname";

    /** The variables of a value that only inserts variables, as a reference can; empty for any other value. */
    static Optional<Set<String>> inserted(Object value) {
        List<String> templates =
                Plain.strings(value).filter(Expressions::isComputed).toList();
        if (templates.stream()
                .anyMatch(text -> INSERTED.matcher(text).replaceAll("").matches("(?s).*[{}\n].*"))) {
            return Optional.empty();
        }
        return Optional.of(templates.stream()
                .flatMap(text -> INSERTED.matcher(text).results())
                .map(use -> use.group(2))
                .filter(name -> !name.equals(HOST))
                .collect(Collectors.toCollection(LinkedHashSet::new)));
    }

    /** The templates in {@code value} that print a variable into a longer string. */
    static List<String> printed(Object value) {
        return Plain.strings(value)
                .filter(text -> Expressions.whole(text).isEmpty())
                .flatMap(text -> INSERTED.matcher(text).results())
                .map(MatchResult::group)
                .toList();
    }

    /** The given value in the data of {@code module}; empty if the data does not hold it. */
    Optional<Written> written(String module) {
        return given == null || roots == null
                ? Optional.empty()
                : Optional.of(withReferences(Objects.requireNonNull(given.written()), module, roots));
    }

    private static Written withReferences(Value value, String module, Map<String, Boolean> roots) {
        if (value instanceof Mapping mapping) {
            Entries<Value> entries = mapping.entries();
            ArrayEntries.Builder<Written> all = new ArrayEntries.Builder<>();
            for (int i = 0; i < entries.size(); i++) {
                all.add(entries.key(i), entries.keyOrigin(i), withReferences(entries.value(i), module, roots));
            }
            return Contents.mapping(all.build(), value.origin());
        } else if (value instanceof Sequence list) {
            return Contents.list(
                    list.items().stream()
                            .map(item -> withReferences(item, module, roots))
                            .toList(),
                    value.origin());
        } else if (!(value instanceof Scalar scalar) || !Expressions.isComputed(scalar.text())) {
            return value;
        } else {
            return reference(
                    INSERTED.matcher(scalar.text())
                            .replaceAll(use -> use.group(2).equals(HOST)
                                    ? "{node}"
                                    : "{" + (roots.getOrDefault(use.group(2), false) ? RoleDefaults.VARS : module)
                                            + ".$1}"),
                    value.origin());
        }
    }

    static Reference reference(String text, Origin place) {
        return Objects.requireNonNull(ReferenceReader.read(text, place, problem -> {}));
    }
}
