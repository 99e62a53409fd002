package dev.suil.internal.module.yaml;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.module.declared.ItemProblem;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.module.Supports;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads {@code supports} of a {@code module.yaml}: a list of systems, or a mapping with such a list. */
record SupportsReader(Problems problems) {

    private static final KeyPath PATH = KeyPath.of("supports");

    Supports read(@Nullable Value value) {
        if (value == null) {
            return Supports.ALL;
        } else if (!(value instanceof Mapping)) {
            return new Supports(systems(value, value.origin(), PATH), false, List.of(), List.of());
        }
        Entries<Value> entries = ((Mapping) value).entries();
        for (int i = 0; i < entries.size(); i++) {
            String key = entries.key(i);
            if (!ModuleKeys.SUPPORTS.contains(key)) {
                bad(
                        entries.keyOrigin(i),
                        PATH.child(key),
                        Messages.text("ModulesFile.unknownKey", key),
                        Suggest.hint(key, ModuleKeys.SUPPORTS));
                return Supports.ALL;
            }
        }
        return new Supports(
                systems(entries.get("systems"), value.origin(), PATH.child("systems")),
                othersMayWork(entries.get("others")),
                texts(entries, "needs"),
                texts(entries, "optional"));
    }

    private List<String> systems(@Nullable Value value, Origin place, KeyPath path) {
        String hint = Messages.text("SupportsReader.systemsHint");
        if (value == null || (value instanceof Sequence list && list.items().isEmpty())) {
            bad(place, path, Messages.text("SupportsReader.noSystems"), hint);
        }
        List<String> systems = new ArrayList<>();
        for (Scalar system : names(value, path)) {
            try {
                systems.addAll(Supports.of(system.text()).systems());
            } catch (IllegalArgumentException e) {
                bad(system.origin(), path, String.valueOf(e.getMessage()), hint);
            }
        }
        return systems;
    }

    private boolean othersMayWork(@Nullable Value value) {
        String word = value instanceof Scalar scalar ? scalar.text() : "";
        if (value != null && !ModuleKeys.OTHERS.contains(word)) {
            bad(value.origin(), PATH.child("others"), Messages.text("SupportsReader.invalidOthers"), null);
        }
        return word.equals("warning");
    }

    private List<String> texts(Entries<Value> entries, String key) {
        return names(entries.get(key), PATH.child(key)).stream()
                .map(Scalar::text)
                .toList();
    }

    /** One name, or a list of them. */
    private List<Scalar> names(@Nullable Value value, KeyPath path) {
        List<Scalar> names = new ArrayList<>();
        if (value != null) {
            for (Value item : value instanceof Sequence list ? list.items() : List.of(value)) {
                if (item instanceof Scalar scalar && !scalar.isNull()) {
                    names.add(scalar);
                } else {
                    bad(item.origin(), path, Messages.text("SupportsReader.expectedNames"), null);
                }
            }
        }
        return names;
    }

    private void bad(Origin place, KeyPath path, String message, @Nullable String hint) {
        problems.add(ItemProblem.at(place, path, message).withHint(hint));
    }
}
