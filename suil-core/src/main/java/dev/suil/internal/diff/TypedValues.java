package dev.suil.internal.diff;

import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.plan.show.FieldRows;
import dev.suil.internal.secret.PlainSecretMask;
import dev.suil.internal.secret.Redactor;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.ListChange;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.StepSummary;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.access.FieldAccess;
import dev.suil.plan.Step.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The values of a node's module that the commit has written. No fold of a report may hide them. */
record TypedValues(Edits edits) {

    /** Empty if there are none. */
    Optional<DiffStep> of(String module, @Nullable Mapping before, Mapping after) {
        Map<String, List<Value>> old = new HashMap<>();
        if (before != null) {
            leaves("", before, old);
        }
        Map<String, List<Value>> now = new LinkedHashMap<>();
        leaves("", after, now);
        List<ChangeRow> details = new ArrayList<>();
        Map<String, ChangeSummary> changes = new HashMap<>();
        Set<FoundDifference.Cause> places = new LinkedHashSet<>();
        List<String> risks = new ArrayList<>();
        now.forEach((key, values) -> {
            List<Value> typed = values.stream()
                    .filter(value -> edits.touches(value.origin())
                            && !old.getOrDefault(key, List.of()).contains(value))
                    .toList();
            if (!typed.isEmpty()) {
                Origin place = typed.get(0).origin();
                List<String> texts =
                        typed.stream().map(value -> shown(key, value)).toList();
                details.add(detail(key, String.join(", ", texts)));
                changes.put(key, new ChangeSummary(List.of(), new ListChange(texts, List.of())));
                places.add(new FoundDifference.Cause(place.file(), place.line(), false));
                if (texts.stream().anyMatch(text -> text.contains(PlainSecretMask.MARK))) {
                    risks.add(Messages.text(
                            "TypedValues.password", module + "." + key, place.file() + ":" + place.line()));
                }
            }
        });
        StepSummary summary = StepSummary.of(module, "settings", "", Kind.NONE, StepRole.VALUES);
        FoundDifference difference = FoundDifference.plain(
                        FoundDifference.Kind.CHANGED, module, summary.subject(), details, null)
                .placed(places, List.of());
        return details.isEmpty()
                ? Optional.empty()
                : Optional.of(DiffStep.of(
                                difference,
                                summary.withDangers(List.of(), risks),
                                one -> Objects.requireNonNull(changes.get(one.what())),
                                List.of(),
                                DiffStep.Notes.of())
                        .unlisted());
    }

    private static ChangeRow detail(String key, String text) {
        return text.strip().contains("\n")
                ? ChangeRow.of(
                        key,
                        null,
                        null,
                        text.lines().map(line -> "+" + line + "\n").collect(Collectors.joining("", "@@\n", "")))
                : ChangeRow.of(key, null, text.strip(), null);
    }

    private static String shown(String key, Value value) {
        return value instanceof Scalar scalar
                ? FieldRows.value(key, FieldAccess.shortened(scalar.text()))
                : value instanceof Secret ? Redactor.MARK : "{}";
    }

    /** The scalars of a list share its key. */
    private static void leaves(String key, Value value, Map<String, List<Value>> found) {
        if (value instanceof Mapping mapping
                && (key.isEmpty() || !mapping.entries().isEmpty())) {
            Entries<Value> entries = mapping.entries();
            for (int i = 0; i < entries.size(); i++) {
                leaves(key.isEmpty() ? entries.key(i) : key + "." + entries.key(i), entries.value(i), found);
            }
        } else if (value instanceof Sequence list) {
            list.items().forEach(item -> leaves(key, item, found));
        } else {
            found.computeIfAbsent(key, any -> new ArrayList<>()).add(value);
        }
    }
}
