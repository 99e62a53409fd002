package dev.suil.internal.module.yaml;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.binding.RecordField;
import dev.suil.internal.module.ItemOptions;
import dev.suil.internal.module.Notifications;
import dev.suil.internal.module.Texts;
import dev.suil.internal.module.declared.ItemProblem;
import dev.suil.internal.module.declared.TypeRecord;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.TemplateException;
import dev.suil.internal.template.Text;
import dev.suil.problem.Problem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reads the items under {@code resources} of a {@code module.yaml}. */
record ItemReader(
        Map<String, TypeRecord> types,
        boolean complete,
        FieldReader fields,
        Notifications notifications,
        Problems problems) {

    static final KeyPath RESOURCES = KeyPath.of("resources");

    /** Reads the items of a list. A problem in one item does not hide the problems in the others. */
    List<YamlItem> read(@Nullable Value value) {
        List<YamlItem> items = new ArrayList<>();
        if (value instanceof Sequence sequence) {
            sequence.items().forEach(item -> item(item).ifPresent(items::add));
        } else if (value != null && !ModuleYaml.isNull(value)) {
            problems.add(ItemProblem.at(
                    value.origin(), RESOURCES, Messages.text("ItemReader.expectedList", Kinds.one(value))));
        }
        return items;
    }

    private Optional<YamlItem> item(Value value) {
        if (!(value instanceof Mapping mapping)) {
            problems.add(ItemProblem.at(
                            value.origin(), RESOURCES, Messages.text("ItemReader.expectedMapping", Kinds.one(value)))
                    .withHint(Messages.text("ItemReader.resourceHint")));
            return Optional.empty();
        }
        Entries<Value> entries = mapping.entries();
        Optional<YamlItem> item = entries.has(ModuleKeys.ITEMS) ? Optional.of(group(entries)) : typed(mapping);
        // If its 'each' is invalid, every use of 'item' would be reported too.
        return item.filter(read -> !entries.has("each") || read.common().each() != null);
    }

    private YamlItem group(Entries<Value> entries) {
        Map<String, Texts> given = given(entries, ModuleKeys.ITEMS, ModuleKeys.GROUP, Messages.text("Check.group"));
        List<ModuleVariable> vars = new ModuleYaml.DefinitionReader(fields.templates(), fields, problems)
                .vars(entries.get(ModuleKeys.VARS));
        return new YamlItem.Group(read(entries.get(ModuleKeys.ITEMS)), given, vars, common(entries));
    }

    private Optional<YamlItem> typed(Mapping mapping) {
        Entries<Value> entries = mapping.entries();
        TypeRecord type = type(mapping);
        if (type == null) {
            return Optional.empty();
        }
        if (entries.get("block") instanceof Sequence tasks
                && tasks.items().stream().anyMatch(Mapping.class::isInstance)) {
            problems.add(
                    ItemProblem.at(tasks.origin(), RESOURCES.child("block"), Messages.text("ItemReader.blockOfItems"))
                            .withHint(Messages.text("ItemReader.groupItems")));
            return Optional.empty();
        }
        if (entries.get(type.name()) instanceof Mapping below && !fields.isReported(below)) {
            problems.add(ItemProblem.at(
                            below.origin(),
                            RESOURCES.child(type.name()),
                            Messages.text("ItemReader.nestedFields", type.name()))
                    .withHint(Messages.text("ItemReader.nestedFieldsHint", type.name())));
            return Optional.empty();
        }
        Map<String, Texts> given = given(entries, type.name(), type.fields(), "'" + type.name() + "'");
        required(type, entries);
        YamlItem.Common common = common(entries);
        return this.fields
                .texts(entries, type.name(), RESOURCES)
                .map(names -> new YamlItem.Typed(
                        type, entries.keyOrigin(entries.indexOf(type.name())), names, given, common));
    }

    private YamlItem.Common common(Entries<Value> entries) {
        Texts notifies = fields.texts(entries, "notify", RESOURCES).orElse(null);
        checkNotifies(notifies);
        return new YamlItem.Common(
                each(entries).orElse(null),
                fields.when(entries, RESOURCES).orElse(null),
                notifies,
                fields.texts(entries, "as", RESOURCES).orElse(null),
                fields.texts(entries, "optional", RESOURCES).orElse(null));
    }

    private Optional<YamlItem.Each> each(Entries<Value> entries) {
        @Nullable Value value = entries.get("each");
        if (value == null || fields.isReported(value)) {
            return Optional.empty();
        } else if (!(value instanceof Sequence || value instanceof Mapping)) {
            return fields.expression(entries, "each", RESOURCES)
                    .map(items -> new YamlItem.Each(items, null, value.origin()));
        }
        try {
            ModuleVariable written = ModuleVariable.of("each", value, fields.templates());
            return Optional.of(new YamlItem.Each(null, written, value.origin()));
        } catch (TemplateException e) {
            problems.add(e.problem().withPath(RESOURCES.child("each")));
            return Optional.empty();
        }
    }

    /**
     * Reads the fields and options that the item sets, and reports unknown ones.
     *
     * @param own the key that says what kind of item it is
     * @param what the item's name in messages
     */
    private Map<String, Texts> given(Entries<Value> entries, String own, List<RecordField> fields, String what) {
        Map<String, Texts> given = new LinkedHashMap<>();
        Map<String, RecordField> known = new LinkedHashMap<>();
        fields.forEach(field -> known.put(field.name(), field));
        for (int i = 0; i < entries.size(); i++) {
            String key = entries.key(i);
            RecordField field = known.get(key);
            if (field != null) {
                Optional<Texts> texts = field.type() == Map.class
                        ? this.fields.variables(entries, key, RESOURCES)
                        : field.isCondition()
                                ? this.fields.condition(entries, key, RESOURCES)
                                : this.fields.texts(entries, key, RESOURCES);
                texts.ifPresent(value -> given.put(key, value));
            } else if (!key.equals(own) && ItemOptions.KEYS.contains(key)) {
                this.fields.texts(entries, key, RESOURCES).ifPresent(value -> given.put(key, value));
            } else if (!key.equals(own)
                    && !ModuleKeys.ITEM.contains(key)
                    && !(own.equals(ModuleKeys.ITEMS) && key.equals(ModuleKeys.VARS))) {
                List<String> all = new ArrayList<>(known.keySet());
                all.addAll(ModuleKeys.ITEM);
                all.addAll(ItemOptions.KEYS);
                String written = entries.value(i) instanceof Scalar scalar ? scalar.text() : "";
                problems.add(ItemProblem.at(
                                entries.keyOrigin(i),
                                RESOURCES.child(key),
                                Messages.text("ItemReader.noField", what, key))
                        .withHint(AnsibleTasks.field(key, written, all)));
            }
        }
        return given;
    }

    /**
     * Finds the resource type named by one of the keys. A type name can also be a field of another type. For example, a
     * cron job has a {@code user} field.
     */
    private @Nullable TypeRecord type(Mapping mapping) {
        Entries<Value> entries = mapping.entries();
        List<TypeRecord> candidates = new ArrayList<>();
        for (String key : entries.keys()) {
            TypeRecord type = types.get(key);
            if (type != null) {
                candidates.add(type);
            }
        }
        if (candidates.isEmpty()) {
            if (complete) {
                noType(mapping);
            }
            return null;
        }
        for (TypeRecord candidate : candidates) {
            boolean explainsOthers = candidates.stream()
                    .allMatch(other -> other == candidate
                            || candidate.fields().stream()
                                    .anyMatch(field -> field.name().equals(other.name())));
            if (explainsOthers) {
                return candidate;
            }
        }
        String second = candidates.get(1).name();
        problems.add(ItemProblem.at(
                        entries.keyOrigin(entries.indexOf(second)),
                        RESOURCES,
                        Messages.text("ItemReader.twoTypes", candidates.get(0).name(), second))
                .withOther(entries.keyOrigin(entries.indexOf(candidates.get(0).name())))
                .withHint(Messages.text("ItemReader.writeTwoItems")));
        return null;
    }

    private void noType(Mapping mapping) {
        Entries<Value> entries = mapping.entries();
        Set<String> names = new TreeSet<>(types.keySet());
        for (int i = 0; i < entries.size(); i++) {
            String key = entries.key(i);
            Optional<String> hint = AnsibleTasks.type(key)
                    .or(() -> Suggest.nearest(AnsibleTasks.shortName(key), names)
                            .map(near -> Messages.text("Suggest.didYouMean", near)));
            if (hint.isPresent() && !ModuleKeys.ITEM.contains(key) && !ItemOptions.KEYS.contains(key)) {
                problems.add(ItemProblem.at(
                                entries.keyOrigin(i),
                                RESOURCES.child(key),
                                Messages.text("ItemReader.unknownResourceType", key))
                        .withHint(hint.get()));
                return;
            }
        }
        problems.add(ItemProblem.at(
                        entries.isEmpty() ? mapping.origin() : entries.keyOrigin(0),
                        RESOURCES,
                        Messages.text("ItemReader.missingType"))
                .withHint(Messages.text("ItemReader.resourceTypes", String.join(", ", names))));
    }

    private void required(TypeRecord type, Entries<Value> entries) {
        int own = entries.indexOf(type.name());
        if (ModuleYaml.isNull(entries.value(own))) {
            problems.add(ItemProblem.at(
                    entries.keyOrigin(own),
                    RESOURCES.child(type.name()),
                    Messages.text("ItemReader.noValue", type.name())));
        }
        for (RecordField field : type.fields()) {
            Value value = entries.get(field.name());
            if (field.isRequired() && (value == null || ModuleYaml.isNull(value))) {
                problems.add(type.missing(field, entries.keyOrigin(own), RESOURCES));
            }
        }
    }

    /** Checks the names that do not contain variables. The others are checked after they are rendered. */
    private void checkNotifies(@Nullable Texts notifies) {
        if (notifies == null) {
            return;
        }
        for (Text part : notifies.parts()) {
            if (part instanceof Text.Literal literal) {
                notifications
                        .refuse(literal.text())
                        .ifPresent(hint -> problems.add(noHandler(literal.text(), notifies, hint)));
            }
        }
    }

    static Problem noHandler(String name, Texts notifies, String hint) {
        return ItemProblem.at(notifies.place(), notifies.path(), Messages.text("ItemReader.unknownHandler", name))
                .withHint(hint);
    }
}
