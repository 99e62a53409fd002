package dev.suil.internal.importer.playbook;

import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.data.Value;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.PlainValues;
import dev.suil.internal.template.TemplateException;
import dev.suil.internal.template.Templates;
import dev.suil.internal.template.Text;
import dev.suil.internal.template.Variables;
import dev.suil.internal.template.reads.VariableNames;
import dev.suil.problem.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compiles each string and template of the roles once, to find its variables and to evaluate it. */
final class CompiledTexts {

    /** What a secret evaluates to. */
    static final String SECRET = "suil_secret_value";

    private static final Origin NOWHERE = Origin.file("");

    /**
     * The variables of a text.
     *
     * @param required those that suil must know even if the text is not rendered
     * @param unsupplied why suil lacks a variable of Ansible, by its name
     */
    record Parsed(Text text, List<String> names, Set<String> required, Map<String, String> unsupplied) {}

    private final Map<List<Object>, Parsed> parsed = new HashMap<>();
    private final Map<List<Object>, Supplier<@Nullable Object>> results = new HashMap<>();

    /** The strings of a value that are templates. */
    List<Parsed> strings(Object value) {
        return Plain.strings(value)
                .filter(Expressions::isComputed)
                .map(text -> parse(text, false))
                .toList();
    }

    Set<String> names(Object value) {
        return strings(value).stream()
                .flatMap(one -> one.names().stream())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    Parsed parse(String source, boolean file) {
        return parsed.computeIfAbsent(List.of(source, file), key -> {
            Templates templates = new Templates("", name -> Optional.of(name.equals("/-") ? source : ""));
            try {
                Text text = file ? templates.file("-") : templates.text(source, NOWHERE);
                VariableNames all = new VariableNames(Map.of()).with(text.names());
                GapException.throwIf(
                        Expressions.TAG
                                        .matcher(source)
                                        .results()
                                        .anyMatch(tag ->
                                                tag.group().matches("(?s)\\{[{%].*(?<![\\w.])(lookup|query|q)\\(.*"))
                                && !text.check(all).isEmpty(),
                        Messages.text("CompiledTexts.lookup"));
                text.check(all).stream().findFirst().ifPresent(problem -> {
                    throw new GapException(reason(problem));
                });
                Map<String, String> unsupplied = new LinkedHashMap<>();
                templates
                        .unsupplied(file ? List.of("-") : List.of())
                        .forEach(one -> unsupplied.put(one.getKey(), reason(one.getValue())));
                Set<String> required = text.names().stream()
                        .filter(name -> !text.check(all.without(List.of(name))).isEmpty())
                        .collect(Collectors.toSet());
                Stream<String> supplied = Expressions.TAG
                        .matcher(source)
                        .results()
                        .flatMap(tag -> Stream.of(tag.group().split("\\W+")))
                        .filter(Templates::supplies);
                return new Parsed(
                        text,
                        Stream.concat(text.names().stream(), supplied)
                                .distinct()
                                .toList(),
                        required,
                        unsupplied);
            } catch (TemplateException e) {
                throw new GapException(reason(e.problem()));
            }
        });
    }

    static String reason(Problem problem) {
        return problem.message() + (problem.hint() == null ? "" : "; " + problem.hint());
    }

    /** @throws TemplateException if it has no value with these variables */
    @Nullable
    Object evaluate(Object value, Map<String, @Nullable Object> variables) {
        if (value instanceof Map) {
            Map<String, @Nullable Object> map = new LinkedHashMap<>();
            Plain.map(value).forEach((key, one) -> map.put(key, evaluate(one, variables)));
            return map;
        } else if (value instanceof List<?> items) {
            List<@Nullable Object> list = new ArrayList<>();
            items.forEach(item -> list.add(evaluate(item, variables)));
            return list;
        } else if (value instanceof Parsed file) {
            return file.text().render(known(file, variables));
        } else if (value instanceof String text && Expressions.isComputed(text)) {
            return result(text, variables).get();
        }
        return value instanceof Value written ? PlainValues.of(written, secret -> SECRET) : value;
    }

    private static Variables known(Parsed text, Map<String, @Nullable Object> values) {
        return Variables.of(new VariableNames(Map.of()).with(text.names()), secrets -> values, Secret::digest);
    }

    /** Most hosts and all drafts evaluate a string with the same values. */
    private Supplier<@Nullable Object> result(String text, Map<String, @Nullable Object> variables) {
        Parsed one = parse(text, false);
        Map<String, @Nullable Object> used = new HashMap<>(variables);
        boolean builtIn = one.names().stream().anyMatch(Templates::supplies);
        used.keySet().removeIf(name -> !one.names().contains(name) && !(builtIn && name.matches("os|node|host")));
        return results.computeIfAbsent(List.of(text, used), key -> {
            try {
                Object result = one.text().value(known(one, used));
                return () -> result;
            } catch (TemplateException e) {
                return () -> {
                    throw e;
                };
            }
        });
    }

    /** Empty if the condition has no value with these variables. */
    Optional<Boolean> holds(String condition, Map<String, @Nullable Object> variables) {
        try {
            return Optional.of(Boolean.TRUE.equals(
                    evaluate(Expressions.printed("true if (" + condition + ") else false"), variables)));
        } catch (TemplateException e) {
            return Optional.empty();
        }
    }
}
