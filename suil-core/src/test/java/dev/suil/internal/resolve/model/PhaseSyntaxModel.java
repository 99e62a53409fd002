package dev.suil.internal.resolve.model;

import static dev.suil.internal.resolve.model.Tree.Kind.LIST;
import static dev.suil.internal.resolve.model.Tree.Kind.MAPPING;
import static dev.suil.internal.resolve.model.Tree.Kind.NULL;
import static dev.suil.internal.resolve.model.Tree.Kind.NUMBER;
import static dev.suil.internal.resolve.model.Tree.Kind.STRING;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The mistakes in a value of {@code phases}. */
final class PhaseSyntaxModel {

    /** The only generated string that is not a valid expression. */
    static final String UNFINISHED = "app.on ==";

    final List<Mistake> mistakes = new ArrayList<>();

    private final Map<String, Tree> names = new HashMap<>();

    PhaseSyntaxModel(Tree phases) {
        require(phases.is(LIST, NULL), phases);
        for (Tree phase : phases.items()) {
            if (require(phase.is(MAPPING), phase)) {
                phase.entries().forEach(this::setting);
                name(phase);
            }
        }
    }

    private void name(Tree phase) {
        Tree name = phase.get("name");
        if (name == null || !hasText(name)) {
            mistakes.add(bad(phase));
        } else if (names.containsKey(name.text())) {
            mistakes.add(bad(name).and(names.get(name.text())));
        } else {
            names.put(name.text(), name);
        }
    }

    private void setting(String key, Tree value) {
        switch (key) {
            case "name" -> {}
            case "when" -> condition(value);
            case "parallel" -> require(value.is(NULL) || value.text().matches("[1-9]\\d*|([1-9]\\d?|100)%"), value);
            case "max_failures" -> require(value.is(NULL) || value.text().matches("\\d+"), value);
            case "before", "after" -> hook(value);
            default -> mistakes.add(bad(value).suggesting(key, List.of("name", "when", "parallel"), name -> name));
        }
    }

    private void hook(Tree hook) {
        if (hook.is(NULL) || !require(hook.is(MAPPING), hook)) {
            return;
        }
        hook.entries().forEach((key, value) -> require(key.equals("on") || key.equals("command"), value));
        Tree missing = Tree.single(NULL, "", hook.line());
        Tree on = hook.entries().getOrDefault("on", missing);
        Tree command = hook.entries().getOrDefault("command", missing);
        boolean selects = requireType(on.is(MAPPING), on);
        if (requireType(hasText(command), command) && selects) {
            condition(on);
        }
    }

    private void condition(Tree when) {
        require(
                when.is(STRING)
                        ? !when.text().equals(UNFINISHED)
                        : !when.entries().isEmpty(),
                when);
        when.entries().forEach((key, value) -> {
            if (key.equals("field")) {
                require(value.text().matches("[a-z.]+"), value);
            } else if (key.equals("equals")) {
                require(when.get("field") != null, value);
            } else if (require(key.matches("role|node|module|label\\..+"), value)) {
                value.asItems().forEach(item -> require(item.is(STRING, NUMBER), item));
            }
        });
    }

    private static boolean hasText(Tree value) {
        return value.is(STRING, NUMBER) && !value.text().isBlank();
    }

    private boolean require(boolean valid, Tree value) {
        if (!valid) {
            mistakes.add(bad(value));
        }
        return valid;
    }

    /** Like {@link #require}, but the message also names an unexpected list. */
    private boolean requireType(boolean valid, Tree value) {
        if (!valid) {
            mistakes.add(value.is(LIST) ? bad(value).mentioning("a list") : bad(value));
        }
        return valid;
    }

    private static Mistake bad(Tree value) {
        return Mistake.at(value, "phase.bad", "phases");
    }
}
