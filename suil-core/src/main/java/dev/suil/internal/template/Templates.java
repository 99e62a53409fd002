package dev.suil.internal.template;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.internal.data.Truth;
import dev.suil.internal.template.VariableNames.NameUse;
import dev.suil.internal.text.Messages;
import dev.suil.problem.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The strings, expressions and templates of one module, each compiled once. Thread-safe. */
public final class Templates {

    private final Function<String, Optional<String>> files;
    private final TemplateErrors errors;
    private @Nullable Pebble pebble;

    /**
     * Templates that are read when they are first needed.
     *
     * @param folder the folder of the template files as shown in messages
     * @param sources returns the text of a file by its display name, for template files and for files that contain
     *     strings and expressions; empty if there is none
     */
    public Templates(String folder, Function<String, Optional<String>> sources) {
        this.files = name -> sources.apply(folder + "/" + name);
        this.errors = new TemplateErrors(folder + "/", sources);
    }

    /** The descriptions of all filters, tests and functions, for the reference documentation. */
    public static Map<String, Map<String, String>> reference() {
        return Map.of("Filters", Filters.described(), "Tests", Tests.described(), "Functions", Tests.functions());
    }

    /** Created when it is first needed, because a module with only plain strings does not need it. */
    private synchronized Pebble pebble() {
        if (pebble == null) {
            pebble = new Pebble(files);
        }
        return pebble;
    }

    /**
     * Compiles a string from the module.
     *
     * @throws TemplateException if it is not a valid template
     */
    public Text text(String source, Origin place) {
        return source.contains("{{") || source.contains("{%") || source.contains("{#")
                ? compiled(source, place)
                : new Text.Literal(source);
    }

    /**
     * Compiles the template file {@code name}, which must exist.
     *
     * @throws TemplateException if it is not a valid template
     */
    public Text file(String name) {
        Origin place = Origin.file(errors.folder() + name);
        try {
            return new PebbleText(pebble().file(name), "", place, errors, pebble()::file);
        } catch (RuntimeException e) {
            throw errors.compiling(e, place);
        }
    }

    /**
     * Compiles an expression without braces.
     *
     * @throws TemplateException if it is not a valid expression
     */
    public Expression expression(String source, Origin place) {
        String text = source.strip();
        @Nullable Boolean word = Truth.ofWord(text);
        if (word != null) {
            return new Expression.Word(word);
        }
        Optional<KeyPath> path = PathExpression.parse(text);
        if (path.isPresent() && !path.get().equals(KeyPath.of("null"))) {
            return new PathExpression(path.get(), place, errors);
        } else if (text.contains("{{") || text.contains("{%")) {
            throw errors.problem(
                    place,
                    Messages.text("Templates.bracesInExpression"),
                    Messages.text("Jinja.write", text.replaceAll("\\{\\{\\s*|\\s*}}", "")));
        }
        PebbleText compiled = compiled("{{ " + text + " }}", place);
        if (compiled.template().expression() == null) {
            throw errors.problem(
                    place, Messages.text("Templates.notExpression"), Messages.text("Templates.expressionHint"));
        }
        return compiled;
    }

    private PebbleText compiled(String source, Origin place) {
        try {
            return new PebbleText(
                    pebble().compile(source, TemplateErrors.IN_PLACE), source, place, errors, pebble()::file);
        } catch (RuntimeException e) {
            throw errors.compiling(e, place);
        }
    }

    /** A dotted path, such as {@code sites.0.tls-only}. */
    private record PathExpression(KeyPath keys, Origin place, TemplateErrors errors) implements Expression {

        private static final Pattern NAMES =
                Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_-]*(\\.([\\p{L}\\p{N}_-]+|\"([^\"\\\\]|\\\\.)*\"))*");

        static Optional<KeyPath> parse(String text) {
            return NAMES.matcher(text).matches() ? KeyPath.parse(text) : Optional.empty();
        }

        @Override
        public Variables.Found find(Variables variables) {
            variables.problem(keys.segments().get(0)).ifPresent(problem -> {
                throw new TemplateException(problem);
            });
            @Nullable Object open = find(variables.open());
            return variables.confidential()
                    ? new Variables.Found(open, find(variables.revealed()))
                    : Variables.Found.of(open);
        }

        private @Nullable Object find(Map<String, @Nullable Object> variables) {
            @Nullable Object here = variables;
            for (String key : keys.segments()) {
                if (!DataAttributes.keys(here).contains(key)) {
                    throw here == variables
                            ? errors.noValue(place, key)
                            : errors.missing(place, key, DataAttributes.keys(here));
                }
                here = DataAttributes.child(here, key);
            }
            return here;
        }

        @Override
        public boolean isTrue(Variables variables) {
            @Nullable Object here = variables.open();
            for (String key : keys.segments()) {
                here = DataAttributes.child(here, key);
            }
            return Truth.ofObject(here);
        }

        @Override
        public List<Problem> check(VariableNames known) {
            List<String> segments = keys.segments();
            NameUse use = new NameUse(segments.get(0), segments.size() == 1 ? null : segments.get(1), false, 1);
            return known.check(use).map(wrong -> errors.unknown(wrong, TemplateErrors.IN_PLACE, 1, place, "")).stream()
                    .toList();
        }

        @Override
        public List<String> names() {
            return List.of(keys.segments().get(0));
        }

        @Override
        public Optional<KeyPath> path() {
            return Optional.of(keys);
        }
    }
}
