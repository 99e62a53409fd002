package dev.suil.internal.module.yaml;

import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.yaml.YamlReader;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What one of Ansible's modules is in suil: a row of {@code ansible-modules.yaml}, which explains its keys. */
public record AnsibleRule(String name, Entries<Value> row) {

    private static final Entries<Value> TABLE =
            entries(YamlReader.readAnsible(Bundled.bytes(AnsibleRule.class, "ansible-modules.yaml"), "")
                    .root());

    /** The rule for a module's name without its collection. */
    public static Optional<AnsibleRule> of(String module) {
        return key(TABLE, module).map(key -> new AnsibleRule(key.split(" ", 2)[0], entries(TABLE.get(key))));
    }

    /** All names of all modules. */
    public static List<String> names() {
        return TABLE.keys().stream().flatMap(key -> Stream.of(key.split(" "))).toList();
    }

    /** The other names that a parameter has in suil. */
    static List<String> fieldsFor(String parameter) {
        return names().stream()
                .flatMap(module -> of(module).flatMap(rule -> rule.field(parameter)).stream())
                .filter(field -> !field.equals(parameter))
                .distinct()
                .toList();
    }

    private static Optional<String> key(Entries<Value> entries, String spelling) {
        return entries.keys().stream()
                .filter(key -> List.of(key.split(" ")).contains(spelling))
                .findFirst();
    }

    private static Entries<Value> entries(@Nullable Written value) {
        return value instanceof Mapping mapping ? mapping.entries() : Entries.empty();
    }

    private Optional<String> text(String key) {
        return Optional.ofNullable(row.get(key)).map(Object::toString);
    }

    private Optional<Value> find(String part, String spelling) {
        return key(part(part), spelling).map(part(part)::get);
    }

    /** A mapping of the row, such as {@code defaults}; empty if it has none. */
    public Entries<Value> part(String key) {
        return entries(row.get(key));
    }

    /** Whether a list of the row, such as {@code ignored}, has this word. */
    public boolean lists(String key, String word) {
        return row.get(key) instanceof Sequence list
                && list.items().stream().anyMatch(item -> item.toString().equals(word));
    }

    /** What to write instead. */
    public Optional<String> hint() {
        return text("hint").or(() -> text("write").map(AnsibleTasks::write));
    }

    /** The ready module that does the same job. */
    public Optional<String> ready() {
        return text("ready");
    }

    /** The resource type; empty if the import does not translate the module. */
    public Optional<String> type() {
        return part("fields").isEmpty()
                ? Optional.empty()
                : Optional.of(part("fields").value(0).toString());
    }

    public Optional<String> field(String parameter) {
        return lists("same", parameter)
                ? Optional.of(parameter)
                : find("fields", parameter).map(Object::toString);
    }

    /** The one value with which a parameter needs no field. */
    public Optional<Value> neutral(String parameter) {
        return find("neutral", parameter);
    }
}
