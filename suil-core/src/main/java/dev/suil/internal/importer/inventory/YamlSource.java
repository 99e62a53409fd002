package dev.suil.internal.importer.inventory;

import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.importer.inventory.Inventory.Group;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import java.util.LinkedHashMap;
import java.util.Map;

/** Reads an inventory in YAML format. */
final class YamlSource {

    private final Inventory inventory;
    private final Problems problems;

    private YamlSource(Inventory inventory, Problems problems) {
        this.inventory = inventory;
        this.problems = problems;
    }

    /** Adds the content of a file to {@code inventory}. */
    static void read(Mapping root, Inventory inventory, Problems problems) {
        YamlSource source = new YamlSource(inventory, problems);
        for (int i = 0; i < root.entries().size(); i++) {
            source.group(root.entries(), i);
        }
    }

    private Group group(Entries<Value> entries, int position) {
        String name = entries.key(position);
        Group group = inventory.group(name, entries.keyOrigin(position));
        Value content = entries.value(position);
        if (content instanceof Mapping mapping) {
            for (int i = 0; i < mapping.entries().size(); i++) {
                part(group, mapping.entries(), i);
            }
        } else if (!Contents.isNull(content)) {
            problems.add(IniSource.bad(content.origin(), Messages.text("YamlSource.invalidGroup"))
                    .withHint(Messages.text("YamlSource.groupHint", name)));
        }
        return group;
    }

    private void part(Group group, Entries<Value> parts, int position) {
        Entries<Value> entries = entries(parts.value(position), parts.key(position));
        switch (parts.key(position)) {
            case "vars" -> variables(entries).forEach((name, value) -> Inventory.set(group, name, value));
            case "hosts" -> {
                for (int i = 0; i < entries.size(); i++) {
                    IniSource.add(
                            HostPattern.of(entries.key(i)),
                            entries.keyOrigin(i),
                            variables(entries(entries.value(i), entries.key(i))),
                            group,
                            inventory,
                            problems);
                }
            }
            case "children" -> {
                for (int i = 0; i < entries.size(); i++) {
                    if (!Inventory.nest(group, group(entries, i))) {
                        problems.add(IniSource.bad(
                                entries.keyOrigin(i), Messages.text("IniSource.groupCycle", entries.key(i))));
                    }
                }
            }
            default ->
                problems.add(IniSource.bad(
                                parts.keyOrigin(position),
                                Messages.text("YamlSource.unknownGroupKey", parts.key(position)))
                        .withHint(Messages.text("YamlSource.knownKeysHint")));
        }
    }

    /** The variables by name. */
    static Map<String, Value> variables(Entries<Value> entries) {
        Map<String, Value> variables = new LinkedHashMap<>();
        for (int i = 0; i < entries.size(); i++) {
            variables.put(entries.key(i), entries.value(i));
        }
        return variables;
    }

    /** The entries of a mapping. A string, or each item of a list, is a key without a value. */
    private Entries<Value> entries(Value value, String what) {
        if (value instanceof Mapping mapping) {
            return mapping.entries();
        }
        ArrayEntries.Builder<Value> names = new ArrayEntries.Builder<>();
        if (value instanceof Sequence list && list.items().stream().allMatch(item -> item instanceof Scalar)) {
            list.items().forEach(item -> names.add(item.toString(), item.origin(), nothing(item.origin())));
        } else if (value instanceof Scalar scalar && !scalar.isNull()) {
            names.add(scalar.text(), scalar.origin(), nothing(scalar.origin()));
        } else if (!Contents.isNull(value)) {
            problems.add(IniSource.bad(value.origin(), Messages.text("YamlSource.expectedMapping", what)));
        }
        return names.build();
    }

    private static Scalar nothing(Origin place) {
        return new Scalar(Scalar.Type.NULL, "", place);
    }
}
