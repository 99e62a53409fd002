package dev.suil.internal.module.yaml;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Value;
import dev.suil.internal.module.ModuleScope;
import dev.suil.internal.module.Texts;
import dev.suil.internal.module.declared.TypeRecord;
import dev.suil.internal.template.Expression;
import dev.suil.internal.template.Text;
import dev.suil.internal.template.Variables;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An item under {@code resources} of a {@code module.yaml}. */
sealed interface YamlItem {

    Common common();

    /**
     * Whether a template or an expression decides a resource of this item.
     *
     * @param place that of the item that declares the resource; null for any
     * @param inherited whether one decides a group around this item
     */
    default boolean renders(@Nullable Origin place, boolean inherited) {
        Common common = common();
        boolean shared = inherited
                || common.each() != null
                || common.when() != null
                || Stream.ofNullable(common.as()).anyMatch(Texts::hasPlaceholder);
        if (this instanceof Group group) {
            boolean all = shared || group.fields().values().stream().anyMatch(Texts::hasPlaceholder);
            return group.items().stream().anyMatch(item -> item.renders(place, all));
        }
        Typed typed = (Typed) this;
        return (place == null || place.equals(typed.place()))
                && (shared
                        || typed.fields().containsKey("template")
                        || typed.names().hasPlaceholder()
                        || typed.fields().values().stream().anyMatch(Texts::hasPlaceholder));
    }

    /** The items, each followed by those inside it. */
    static Stream<YamlItem> all(List<YamlItem> items) {
        return items.stream()
                .flatMap(item ->
                        Stream.concat(Stream.of(item), all(item instanceof Group group ? group.items() : List.of())));
    }

    /** The {@code vars} of all groups. */
    static Stream<ModuleVariable> variables(List<YamlItem> items) {
        return all(items).flatMap(item -> item instanceof Group group ? group.vars().stream() : Stream.empty());
    }

    /** The lists and mappings that are written out after an {@code each}. */
    static Stream<Value> written(List<YamlItem> items) {
        return all(items)
                .flatMap(item -> Stream.ofNullable(item.common().each()))
                .flatMap(each -> Stream.ofNullable(each.written()))
                .map(ModuleVariable::value);
    }

    /**
     * The keys that every item can have. In a group they apply to every item of the group.
     *
     * @param each the values to repeat the item for; null if it is not repeated
     * @param when the condition; null if unconditional
     * @param notifies the handlers to run when it changes; null for none
     * @param as the user that its operations run as; null for root
     * @param optional whether a failure is only a warning; null means false
     */
    record Common(
            @Nullable Each each,
            @Nullable Expression when,
            @Nullable Texts notifies,
            @Nullable Texts as,
            @Nullable Texts optional) {

        /** The names that its condition tests with {@code is defined}. */
        List<String> guarded() {
            return when == null ? List.of() : when.guardedNames();
        }

        /** Whether its condition uses {@code item} or {@code key} from its own {@code each}. */
        boolean asksOfEach() {
            return each != null && when != null && !Collections.disjoint(when.names(), ModuleScope.OF_EACH);
        }
    }

    /**
     * A list or a mapping, with its location.
     *
     * @param items the expression that gives it; null if it is written out
     * @param written the list or mapping itself; null if an expression gives it
     */
    record Each(@Nullable Expression items, @Nullable ModuleVariable written, Origin place) {

        Variables.Found find(Variables variables, ModuleScope scope) {
            return items != null
                    ? items.find(variables)
                    : Objects.requireNonNull(written).render(variables, scope);
        }

        /** Its path in the data, if the expression is only that. */
        Optional<KeyPath> path() {
            return items == null ? Optional.empty() : items.path();
        }
    }

    /**
     * A resource, or several of one type.
     *
     * @param place the location of the key that names the type
     * @param names the value of that key
     * @param fields the other fields by name, in order
     */
    record Typed(TypeRecord type, Origin place, Texts names, Map<String, Texts> fields, Common common)
            implements YamlItem {

        /** The text that names its resources. A command can have a name of its own. */
        Texts identity() {
            return type.name().equals("command") ? fields.getOrDefault("name", names) : names;
        }

        /** The fields that have a placeholder. */
        Set<String> fromData() {
            return fields.entrySet().stream()
                    .filter(field -> !field.getValue().parts().stream().allMatch(Text.Literal.class::isInstance))
                    .map(Map.Entry::getKey)
                    .collect(Collectors.toSet());
        }

        public Typed {
            fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
        }
    }

    /**
     * A group of items with common settings.
     *
     * @param fields {@code owner}, {@code group}, {@code mode} and the options for the items that do not set them
     * @param vars the variables of its items, which are computed in each round
     */
    record Group(List<YamlItem> items, Map<String, Texts> fields, List<ModuleVariable> vars, Common common)
            implements YamlItem {
        public Group {
            items = List.copyOf(items);
            fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
        }
    }
}
