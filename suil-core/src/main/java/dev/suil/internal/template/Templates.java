package dev.suil.internal.template;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.internal.support.data.Truth;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.VariableNames.NameUse;
import dev.suil.internal.template.python.Methods;
import dev.suil.problem.Problem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The strings, expressions and templates of one module, each compiled once. Thread-safe. */
public final class Templates {

    private static final Pattern OR = Pattern.compile("\\bor\\b");

    private static final Pattern OF_ANSIBLE =
            Pattern.compile("ansible_|group|host(vars|s)|inventory_|playbook_|role_|template_");

    private final Function<String, Optional<String>> files;
    private final TemplateErrors errors;
    private final boolean jinja;
    /** The strings that may print an {@code or}. */
    private final List<PebbleText> withOr = Collections.synchronizedList(new ArrayList<>());

    /** The strings and expressions that may use a name of Ansible. */
    private final List<PebbleText> ofAnsible = Collections.synchronizedList(new ArrayList<>());

    private @Nullable Pebble pebble;

    /**
     * Templates that are read when they are first needed.
     *
     * @param folder the folder of the template files as shown in messages
     * @param sources returns the text of a file by its display name, for template files and for files that contain
     *     strings and expressions; empty if there is none
     */
    public Templates(String folder, Function<String, Optional<String>> sources) {
        this(folder, sources, false);
    }

    /** @param jinja whether everything has the meaning that it has in Ansible */
    public Templates(String folder, Function<String, Optional<String>> sources, boolean jinja) {
        this.jinja = jinja;
        this.files = name -> sources.apply(folder + "/" + name);
        this.errors = new TemplateErrors(folder + "/", sources);
    }

    /** The descriptions of all filters, tests and functions, for the reference documentation. */
    public static Map<String, Map<String, String>> reference() {
        Map<String, String> jinja = new LinkedHashMap<>();
        jinja.put("x.method()", listed(Methods.names()));
        jinja.put("variable", listed(AnsibleVariables.names()));
        return Map.of(
                "Filters",
                Filters.described(),
                "Tests",
                Tests.described(),
                "Functions",
                Tests.functions(),
                "Names from Jinja and Ansible",
                jinja);
    }

    /** Whether every module with Jinja has this variable of Ansible. */
    public static boolean supplies(String name) {
        return AnsibleVariables.has(name);
    }

    private static String listed(Set<String> names) {
        return names.stream().map(name -> "`" + name + "`").collect(Collectors.joining(", "));
    }

    /** Whether everything has the meaning that it has in Ansible. */
    public boolean isJinja() {
        return jinja;
    }

    /**
     * Warnings for what was probably written for Jinja but has another meaning here, in the strings compiled so far and
     * in the template files {@code names}.
     */
    public List<Problem> differences(List<String> names) {
        List<Problem> found = new ArrayList<>();
        List.copyOf(withOr).forEach(text -> found.addAll(text.differences(false, "")));
        for (String name : names) {
            String source = files.apply(name).orElse("");
            boolean all = name.endsWith(".j2");
            try {
                if (jinja) {
                    found.addAll(
                            source.contains("block") && file(name) instanceof PebbleText text
                                    ? text.blocks()
                                    : List.of());
                } else if ((all || OR.matcher(source).find()) && file(name) instanceof PebbleText text) {
                    found.addAll(text.differences(all, source));
                }
            } catch (TemplateException e) {
                // reported where the file is used
            }
        }
        return found.stream().distinct().toList();
    }

    /**
     * Warnings for Ansible's names that suil does not supply, each with its variable: in the strings compiled so far, and
     * in the template files {@code names}.
     */
    public List<Map.Entry<String, Problem>> unsupplied(List<String> names) {
        List<Map.Entry<String, Problem>> found = new ArrayList<>();
        List.copyOf(ofAnsible).forEach(text -> found.addAll(text.unsupplied()));
        for (String name : names) {
            try {
                if (OF_ANSIBLE.matcher(source(name)).find() && file(name) instanceof PebbleText text) {
                    found.addAll(text.unsupplied());
                }
            } catch (TemplateException e) {
                // reported where the file is used
            }
        }
        return found;
    }

    /** The text of the template file {@code name}; empty if there is none. */
    String source(String name) {
        return files.apply(name).orElse("");
    }

    /** Created when it is first needed, because a module with only plain strings does not need it. */
    private synchronized Pebble pebble() {
        if (pebble == null) {
            pebble = new Pebble(files, jinja ? JinjaSettings.OF_ANSIBLE : null);
        }
        return pebble;
    }

    /**
     * Compiles a string from the module.
     *
     * @throws TemplateException if it is not a valid template
     */
    public Text text(String source, Origin place) {
        if (!source.contains("{{") && !source.contains("{%") && !source.contains("{#")) {
            return new Text.Literal(source);
        }
        PebbleText text = compiled(source, place, true);
        if (!jinja && OR.matcher(source).find()) {
            withOr.add(text);
        }
        return text;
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
        if (path.isPresent() && !text.matches("null|none|None")) {
            PathExpression plain = new PathExpression(path.get(), place, errors);
            return jinja ? jinjaPath(plain, place) : plain;
        } else if (text.contains("{{") || text.contains("{%")) {
            throw errors.problem(
                    place,
                    Messages.text("Templates.bracesInExpression"),
                    Messages.text("Jinja.write", text.replaceAll("\\{\\{\\s*|\\s*}}", "")));
        }
        PebbleText compiled = compiled("{{ " + text + " }}", place, false);
        if (compiled.template().expression() == null) {
            throw errors.problem(
                    place, Messages.text("Templates.notExpression"), Messages.text("Templates.expressionHint"));
        }
        return compiled;
    }

    private Expression jinjaPath(PathExpression path, Origin place) {
        List<String> keys = path.keys().segments();
        if (keys.get(0).contains("-")) {
            return path; // Jinja cannot write this name
        }
        String rest = keys.stream()
                .skip(1)
                .map(key -> key.matches("0|[1-9]\\d*")
                        ? "[" + key + "]"
                        : "['" + key.replaceAll("['\\\\]", "\\\\$0") + "']")
                .collect(Collectors.joining());
        return new JinjaPath(compiled("{{ " + keys.get(0) + rest + " }}", place, false), path.path());
    }

    /** A dotted path with Jinja's meaning. */
    record JinjaPath(Expression value, Optional<KeyPath> path) implements Expression {

        @Override
        public Variables.Found find(Variables variables) {
            return value.find(variables);
        }

        @Override
        public Object truth(Variables variables) {
            return value.truth(variables.publicly()); // a secret is always true
        }

        @Override
        public List<Problem> check(VariableNames known) {
            return value.check(known);
        }

        @Override
        public List<String> names() {
            return value.names();
        }
    }

    private PebbleText compiled(String source, Origin place, boolean inString) {
        try {
            PebbleText text = new PebbleText(
                    pebble().compile(source, TemplateErrors.IN_PLACE, inString), source, place, errors, pebble()::file);
            if (OF_ANSIBLE.matcher(source).find()) {
                ofAnsible.add(text);
            }
            return text;
        } catch (RuntimeException e) {
            throw errors.compiling(e, place);
        }
    }

    /** A dotted path, such as {@code sites.0.tls-only}. */
    record PathExpression(KeyPath keys, Origin place, TemplateErrors errors) implements Expression {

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
            @Nullable Object open = find(variables.open(), variables);
            return variables.confidential()
                    ? new Variables.Found(open, find(variables.revealed(), variables))
                    : Variables.Found.of(open);
        }

        private @Nullable Object find(Map<String, @Nullable Object> values, Variables variables) {
            if (!values.containsKey(keys.segments().get(0))) {
                throw errors.noValue(place, keys.segments().get(0));
            }
            @Nullable Object here = first(values, variables);
            for (String key : rest()) {
                if (variables.isUnknown(here) || OpenLists.is(here)) {
                    here = Unknown.child(here, key);
                    continue;
                } else if (!DataAttributes.keys(here).contains(key)) {
                    throw variables.isSecret(here)
                            ? errors.missingInSecret(place, null)
                            : errors.missing(place, key, DataAttributes.keys(here));
                }
                here = DataAttributes.child(here, key);
            }
            return here;
        }

        private @Nullable Object first(Map<String, @Nullable Object> values, Variables variables) {
            RecordedReads reads = variables.reads();
            if (reads != null) {
                reads.variable(keys.segments());
            }
            return SharedName.first(
                    values, keys.segments(), note -> variables.rules().warn(place, note.get()));
        }

        private List<String> rest() {
            return keys.segments().subList(1, keys.segments().size());
        }

        @Override
        public Object truth(Variables variables) {
            @Nullable Object here = first(variables.open(), variables);
            for (String key : rest()) {
                here = variables.isUnknown(here) || OpenLists.is(here)
                        ? Unknown.child(here, key)
                        : DataAttributes.child(here, key);
            }
            here = OpenLists.tested(here);
            return variables.isUnknown(here) ? String.valueOf(here) : (Object) Truth.ofObject(here);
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
