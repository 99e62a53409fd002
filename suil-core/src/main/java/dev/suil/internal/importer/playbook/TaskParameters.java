package dev.suil.internal.importer.playbook;

import dev.suil.data.Entries;
import dev.suil.data.Value;
import dev.suil.internal.module.yaml.AnsibleRule;
import dev.suil.internal.support.text.Messages;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Fills the fields of a translation from the parameters of its task, as its rule says. */
record TaskParameters(Translation task, AnsibleRule rule, Map<String, Object> fields, TaskScope scope) {

    /** The flags that tasks often write as {@code KEY=yes}. */
    private static final String FLAGS =
            "enabled|masked|force|recurse|system|create|create_home|update|update_cache|purge|backrefs|install_recommends|trusted";

    void read(Map<String, Object> parameters) {
        if (Assignment.isLocked(parameters)) {
            throw ProjectFiles.locked(Messages.text("Translation.value"));
        }
        parameters.forEach(this::parameter);
        Entries<Value> defaults = rule.part("defaults");
        for (int i = 0; i < defaults.size(); i++) {
            fields.putIfAbsent(defaults.key(i), Plain.of(defaults.value(i)));
        }
    }

    /** Ansible ignores the labels of SELinux where that is off, as it is in the family debian. */
    private boolean isLabel(String name) {
        boolean label = name.matches("se(user|role|type|level)")
                && scope.play().draft.systems.isDebian();
        task.module.dependsOnSystem |= label;
        return label;
    }

    private void parameter(String name, Object given) {
        // Only the parameter knows what 'omit' means, so it takes the expression of such a variable.
        Object written = Expressions.whole(given)
                .flatMap(variable -> scope.candidates(variable).stream().findFirst())
                .filter(one -> one.scope() == null
                        && (one.level() != Assignment.Level.DEFAULT
                                || scope.play().hosts.stream()
                                        .noneMatch(host -> host.variables().containsKey(one.name()))))
                .map(Assignment::value)
                .filter(value -> Expressions.whole(value)
                        .filter(text -> text.matches("(?s).*\\bomit\\b.*"))
                        .isPresent())
                .orElse(given);
        Optional<String> field =
                name.equals("state") && !rule.part("states").isEmpty() ? Optional.of(name) : rule.field(name);
        if (Plain.isNull(written) || rule.lists("ignored", name) || isLabel(name)) {
            return;
        }
        Optional<Value> neutral = rule.neutral(name);
        task.refuse(
                field.isEmpty() && neutral.isEmpty() && !written.toString().contains("omit"),
                name.equals(AnsibleTask.FREE_FORM) ? Messages.text("Translation.freeForm") : "'" + name + "'");
        String unset = field.map(rule.part("defaults")::get)
                .map(Plain::of)
                .map(Expressions::of)
                .orElse(name.equals("validate") ? "'true %s'" : "none");
        Object inlined = task.sources.withoutLookups(written);
        Object value = Registered.asFacts(
                Expressions.whole(inlined).isPresent() ? Expressions.replace(inlined, "omit", () -> unset) : inlined,
                scope);
        if (field.isPresent()) {
            fields.put(
                    field.get(),
                    value instanceof String word
                                    && word.matches("(?i)yes|no|true|false")
                                    && field.get().matches(FLAGS)
                            ? (Object) Plain.isYes(word)
                            : value);
            return;
        }
        List<String> harmless = neutral.map(one -> Plain.isYes(one)
                        ? List.of("true", "yes")
                        : Plain.isNo(one)
                                ? List.of("false", "no")
                                : List.of(one.toString().toLowerCase(Locale.ROOT)))
                .orElse(List.of());
        List<String> values = task.samples(value);
        task.refuse(
                values.isEmpty()
                        || !values.stream()
                                .allMatch(one -> one.isEmpty() || harmless.contains(one.toLowerCase(Locale.ROOT))),
                "'" + name + "'");
        if (Expressions.isComputed(value)) {
            task.dropped.put(
                    name,
                    Expressions.operand(Expressions.of(value)) + " | lower not in "
                            + Expressions.of(Plain.concat(List.of("", "none"), harmless)));
        }
    }

    /** Replaces {@code state} with the fields that the rule has for it. */
    void state() {
        Entries<Value> states = rule.part("states");
        Map<String, Map<String, Object>> byState = new LinkedHashMap<>();
        for (int i = 0; i < states.size(); i++) {
            for (String spelling : states.key(i).split(" ", -1)) {
                byState.put(spelling, Plain.map(Plain.of(states.value(i))));
            }
        }
        String state = states.isEmpty() ? "" : task.take("state");
        List<String> values = state.isEmpty() ? List.of() : task.samples(state);
        for (String one : values) {
            GapException.throwIf(one.matches("restarted|reloaded"), Messages.text("Translation.restart"));
            task.refuse(
                    !byState.containsKey(one) && !(one.isEmpty() && byState.containsKey("present")),
                    "'state: " + one + "'");
        }
        fields.putAll(byState.getOrDefault(state, Map.of()));
        if (Expressions.isComputed(state)) {
            task.requireState(
                    state,
                    byState.keySet(),
                    byState.containsKey("present") || values.contains("") || state.contains("none"));
            for (int i = 0; i < states.size(); i++) {
                List<String> words = List.of(states.key(i).split(" "));
                String test = words.size() == 1 ? "== " + Expressions.of(words.get(0)) : "in " + Expressions.of(words);
                Plain.map(Plain.of(states.value(i)))
                        .forEach((field, on) -> fields.put(
                                field,
                                Expressions.applied(
                                        state,
                                        on.equals(true)
                                                ? test
                                                : test.replace("==", "!=")
                                                        + (state.contains("none") || values.contains("")
                                                                ? " if " + Expressions.operand(Expressions.of(state))
                                                                        + " else none"
                                                                : ""))));
            }
        }
        if (Boolean.TRUE.equals(fields.get("absent"))) {
            fields.keySet()
                    .removeIf(field -> !field.equals(task.type())
                            && !byState.getOrDefault(state, Map.of()).containsKey(field)
                            && !rule.lists("removal", field)
                            && !rule.lists("identity", field));
        } else if (!task.has("absent")) {
            fields.keySet().removeIf(field -> rule.lists("removal", field));
        }
    }
}
