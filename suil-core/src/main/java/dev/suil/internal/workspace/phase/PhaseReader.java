package dev.suil.internal.workspace.phase;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.Expression;
import dev.suil.internal.template.TemplateException;
import dev.suil.internal.template.Templates;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads phases. All problems have the code {@code phase.bad}. */
public final class PhaseReader {

    /** The keys of a phase. */
    public static final List<String> KEYS = List.of("name", "when", "parallel", "max_failures", "before", "after");

    /** The keys of a condition. {@code NAME} is a placeholder for the name of a label. */
    public static final List<String> CONDITIONS = List.of("role", "node", "module", "label.NAME", "field", "equals");

    private static final List<String> COMMAND_KEYS = List.of("on", "command");

    /** The default phases, used if a workspace defines none. */
    private static final List<PhaseDefinition> MAIN = List.of(new PhaseDefinition(
            "main", null, PhaseDefinition.Amount.UNSET, 0, null, null, Origin.file("data/common.yaml")));

    private static final KeyPath PATH = KeyPath.of("phases");
    private static final String LABEL = "label.";

    private static final String PARTS = Messages.text("PhaseReader.conditionHint", String.join(", ", CONDITIONS));
    private static final String DOTTED = Messages.text("PhaseReader.pathHint");

    private final Problems problems;

    private PhaseReader(Problems problems) {
        this.problems = problems;
    }

    /** Reads the {@code phases} in common.yaml. */
    public static List<PhaseDefinition> read(@Nullable Written value, Problems problems) {
        return value == null || value instanceof Scalar scalar && scalar.isNull()
                ? MAIN
                : new PhaseReader(problems).read(value);
    }

    private List<PhaseDefinition> read(Written value) {
        if (!(value instanceof Sequence sequence)) {
            bad(
                    value.origin(),
                    Messages.text("PhaseReader.expectedList", Kinds.one(value)),
                    Messages.text("PhaseReader.phaseHint"));
            return MAIN;
        }
        List<PhaseDefinition> rules = new ArrayList<>();
        Map<String, Origin> names = new HashMap<>();
        for (Value item : sequence.items()) {
            if (item instanceof Mapping mapping) {
                phase(mapping, names).ifPresent(rules::add);
            } else {
                bad(
                        item.origin(),
                        Messages.text("PhaseReader.invalidPhase", Kinds.one(item)),
                        Messages.text("PhaseReader.phaseHint"));
            }
        }
        return sequence.items().isEmpty() ? MAIN : rules;
    }

    private Optional<PhaseDefinition> phase(Mapping mapping, Map<String, Origin> names) {
        Entries<Value> entries = mapping.entries();
        for (int i = 0; i < entries.size(); i++) {
            if (!KEYS.contains(entries.key(i))) {
                bad(
                        entries.keyOrigin(i),
                        Messages.text("PhaseReader.unknownPhaseKey", entries.key(i)),
                        Suggest.hint(entries.key(i), KEYS));
            }
        }
        PhaseCondition when = entries.get("when") == null ? null : condition(entries.get("when"));
        PhaseDefinition.Amount parallel = parallel(entries.get("parallel"));
        int maxFailures = maxFailures(entries.get("max_failures"));
        PhaseCommand before = command("before", entries.get("before"));
        PhaseCommand after = command("after", entries.get("after"));
        if (!(entries.get("name") instanceof Scalar name)
                || name.isNull()
                || name.text().isBlank()) {
            bad(mapping.origin(), Messages.text("PhaseReader.phaseNeedsName"), Messages.text("PhaseReader.addName"));
            return Optional.empty();
        }
        Origin first = names.putIfAbsent(name.text(), name.origin());
        if (first != null) {
            problems.add(Problem.of(
                            ProblemCode.PHASE_BAD,
                            name.origin(),
                            Messages.text("PhaseReader.duplicateName", name.text()))
                    .withPath(PATH)
                    .withOther(first)
                    .withHint(Messages.text("PhaseReader.duplicateNameHint")));
        }
        return Optional.of(
                new PhaseDefinition(name.text(), when, parallel, maxFailures, before, after, mapping.origin()));
    }

    private @Nullable PhaseCommand command(String key, @Nullable Value value) {
        if (value == null || value instanceof Scalar scalar && scalar.isNull()) {
            return null;
        }
        String example = Messages.text("PhaseReader.commandHint", key);
        if (!(value instanceof Mapping mapping)) {
            bad(value.origin(), Messages.text("PhaseReader.expectedMapping", key, Kinds.one(value)), example);
            return null;
        }
        Entries<Value> entries = mapping.entries();
        for (int i = 0; i < entries.size(); i++) {
            if (!COMMAND_KEYS.contains(entries.key(i))) {
                bad(
                        entries.keyOrigin(i),
                        Messages.text("PhaseReader.unknownKey", entries.key(i), key),
                        Suggest.hint(entries.key(i), COMMAND_KEYS));
            }
        }
        Value on = entries.get("on");
        if (!(on instanceof Mapping)) {
            bad(
                    on == null ? mapping.origin() : on.origin(),
                    Messages.text(
                            "PhaseReader.invalidSelector",
                            key,
                            on == null ? "" : Messages.text("PhaseReader.actualValue", Kinds.one(on))),
                    example);
        }
        Value command = entries.get("command");
        if (!(command instanceof Scalar line) || line.isNull() || line.text().isBlank()) {
            bad(
                    command == null ? mapping.origin() : command.origin(),
                    Messages.text(
                            "PhaseReader.invalidCommand",
                            key,
                            command == null ? "" : Messages.text("PhaseReader.actualValue", Kinds.one(command))),
                    example);
            return null;
        }
        return on instanceof Mapping ? new PhaseCommand(condition(on), line.text(), line.origin()) : null;
    }

    private PhaseCondition condition(@Nullable Value when) {
        if (when instanceof Scalar scalar && !scalar.isNull()) {
            return expression(scalar)
                    .<PhaseCondition>map(PhaseCondition.Holds::new)
                    .orElse(new PhaseCondition.All(List.of()));
        }
        if (!(when instanceof Mapping mapping)) {
            if (when != null) {
                bad(when.origin(), Messages.text("PhaseReader.invalidCondition", Kinds.one(when)), PARTS);
            }
            return new PhaseCondition.All(List.of());
        }
        Entries<Value> entries = mapping.entries();
        List<PhaseCondition> parts = new ArrayList<>();
        if (entries.isEmpty()) {
            bad(mapping.origin(), Messages.text("PhaseReader.conditionEmpty"), PARTS);
        }
        for (int i = 0; i < entries.size(); i++) {
            String key = entries.key(i);
            Value value = entries.value(i);
            if (key.startsWith(LABEL) && key.length() > LABEL.length()) {
                parts.add(new PhaseCondition.Label(key.substring(LABEL.length()), texts(value), entries.keyOrigin(i)));
                continue;
            }
            switch (key) {
                case "role" -> parts.add(new PhaseCondition.Role(texts(value), value.origin()));
                case "node" -> parts.add(new PhaseCondition.Name(texts(value)));
                case "module" -> parts.add(new PhaseCondition.Module(texts(value), value.origin()));
                case "field" -> parts.add(field(value, entries.get("equals")));
                case "equals" -> {
                    if (!entries.has("field")) {
                        bad(
                                entries.keyOrigin(i),
                                Messages.text("PhaseReader.missingField"),
                                Messages.text("PhaseReader.missingFieldHint"));
                    }
                }
                default ->
                    bad(
                            entries.keyOrigin(i),
                            Messages.text("PhaseReader.unknownConditionKey", key),
                            Suggest.hint(key, CONDITIONS));
            }
        }
        return new PhaseCondition.All(parts);
    }

    private PhaseCondition field(Value field, @Nullable Value equal) {
        if (!(field instanceof Scalar scalar) || scalar.isNull()) {
            bad(field.origin(), Messages.text("PhaseReader.invalidField", Kinds.one(field)), DOTTED);
            return new PhaseCondition.All(List.of());
        }
        Optional<Expression> path = expression(scalar);
        if (path.isPresent() && path.get().path().isEmpty()) {
            bad(scalar.origin(), Messages.text("PhaseReader.notDottedPath", scalar.text()), DOTTED);
        }
        return path.<PhaseCondition>map(found -> new PhaseCondition.Field(found, equal == null ? null : texts(equal)))
                .orElse(new PhaseCondition.All(List.of()));
    }

    private Optional<Expression> expression(Scalar scalar) {
        try {
            // Created here, so that a program without expressions does not load the template engine.
            return Optional.of(
                    new Templates("data", file -> Optional.empty()).expression(scalar.text(), scalar.origin()));
        } catch (TemplateException e) {
            problems.add(PhaseCondition.bad(e.problem()));
            return Optional.empty();
        }
    }

    private List<String> texts(Value value) {
        List<String> texts = new ArrayList<>();
        List<Value> items = value instanceof Sequence sequence ? sequence.items() : List.of(value);
        for (Value item : items) {
            if (item instanceof Scalar scalar && !scalar.isNull()) {
                texts.add(scalar.text());
            } else {
                bad(
                        item.origin(),
                        Messages.text("PhaseReader.invalidComparison", Kinds.one(item)),
                        Messages.text("PhaseReader.comparisonHint"));
            }
        }
        return texts;
    }

    private PhaseDefinition.Amount parallel(@Nullable Value value) {
        PhaseDefinition.Amount one = PhaseDefinition.Amount.UNSET;
        if (value == null || value instanceof Scalar scalar && scalar.isNull()) {
            return one;
        }
        if (value instanceof Scalar scalar) {
            boolean percent = scalar.text().endsWith("%");
            int number =
                    number(percent ? scalar.text().substring(0, scalar.text().length() - 1) : scalar.text());
            if (number >= 1 && !(percent && number > 100)) {
                return new PhaseDefinition.Amount(number, percent);
            }
        }
        bad(value.origin(), Messages.text("PhaseReader.invalidParallel"), "write '4' or '25%'");
        return one;
    }

    private int maxFailures(@Nullable Value value) {
        if (value == null || value instanceof Scalar scalar && scalar.isNull()) {
            return 0;
        }
        int number = value instanceof Scalar scalar ? number(scalar.text()) : -1;
        if (number < 0) {
            bad(
                    value.origin(),
                    Messages.text("PhaseReader.invalidMaxFailures"),
                    Messages.text("PhaseReader.maxFailuresHint"));
        }
        return Math.max(0, number);
    }

    private static int number(String text) {
        return text.matches("[0-9]{1,6}") ? Integer.parseInt(text) : -1;
    }

    private void bad(Origin place, String message, @Nullable String hint) {
        problems.add(
                Problem.of(ProblemCode.PHASE_BAD, place, message).withPath(PATH).withHint(hint));
    }
}
