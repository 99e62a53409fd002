package dev.suil.internal.template;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.internal.support.data.Truth;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.eval.ParsedTemplate;
import dev.suil.internal.template.eval.TemplateFiles;
import dev.suil.internal.template.reads.AnsibleVariables;
import dev.suil.internal.template.syntax.MistakeException;
import dev.suil.problem.Problem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** The strings, expressions and templates of one module, each compiled once. Thread-safe. */
public final class Templates {

    private static final Pattern OF_ANSIBLE =
            Pattern.compile("ansible_|group|host(vars|s)|inventory_|playbook_|role_|template_");

    /** A dotted path, such as {@code sites.0.tls-only}. */
    private static final Pattern PATH =
            Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_-]*+(\\.([\\p{L}\\p{N}_-]++|\"([^\"\\\\]|\\\\.)*+\"))*+");

    private final Function<String, Optional<String>> sources;
    private final TemplateFiles files;
    private final TemplateErrors errors;

    /** The strings and expressions that may use a name of Ansible. */
    private final List<CompiledText> ofAnsible = Collections.synchronizedList(new ArrayList<>());

    /**
     * Templates that are read when they are first needed.
     *
     * @param folder the folder of the template files as shown in messages
     * @param sources returns the text of a file by its display name, for template files and for files that contain
     *     strings and expressions; empty if there is none
     */
    public Templates(String folder, Function<String, Optional<String>> sources) {
        this.sources = name -> sources.apply(folder + "/" + name);
        this.files = new TemplateFiles(this.sources);
        this.errors = new TemplateErrors(folder + "/", sources);
    }

    /** Whether every module has this variable of Ansible. */
    public static boolean supplies(String name) {
        return AnsibleVariables.has(name);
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
                if (OF_ANSIBLE.matcher(source(name)).find() && file(name) instanceof CompiledText text) {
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
        return sources.apply(name).orElse("");
    }

    /**
     * Compiles a string from the module.
     *
     * @throws TemplateException if it is not a valid template
     */
    public Text text(String source, Origin place) {
        return source.contains("{{") || source.contains("{%") || source.contains("{#")
                ? compiled(source, place, () -> files.inPlace(source, true), Optional.empty())
                : new Text.Literal(source);
    }

    /**
     * Compiles the template file {@code name}.
     *
     * @throws TemplateException if it is missing, or is not a valid template
     */
    public Text file(String name) {
        Origin place = Origin.file(errors.folder() + name);
        try {
            ParsedTemplate template = files.file(name)
                    .orElseThrow(() -> errors.problem(place, Messages.text("Templates.unknownTemplate", name), null));
            return new CompiledText(template, "", place, errors, Optional.empty());
        } catch (MistakeException e) {
            throw errors.of(e, place);
        }
    }

    /**
     * Compiles an expression without braces.
     *
     * @throws TemplateException if it is not a valid expression
     */
    public Expression expression(String source, Origin place) {
        String text = source.strip();
        Boolean word = Truth.ofWord(text);
        if (word != null) {
            return new Expression.Word(word);
        }
        Optional<KeyPath> path = PATH.matcher(text).matches() && !text.matches("null|none|None")
                ? KeyPath.parse(text)
                : Optional.empty();
        if (path.isPresent()) {
            return compiled(text, place, () -> files.path(path.get().segments()), path);
        } else if (text.contains("{{") || text.contains("{%")) {
            throw errors.problem(
                    place,
                    Messages.text("Templates.bracesInExpression"),
                    Messages.text("Jinja.write", text.replaceAll("\\{\\{\\s*|\\s*}}", "")));
        }
        CompiledText compiled = compiled(text, place, () -> files.inPlace("{{ " + text + " }}", false), path);
        if (compiled.template().expression() == null) {
            throw errors.problem(
                    place, Messages.text("Templates.notExpression"), Messages.text("Templates.expressionHint"));
        }
        return compiled;
    }

    private CompiledText compiled(String source, Origin place, Supplier<ParsedTemplate> parse, Optional<KeyPath> path) {
        try {
            CompiledText text = new CompiledText(parse.get(), path.isPresent() ? "" : source, place, errors, path);
            if (OF_ANSIBLE.matcher(source).find()) {
                ofAnsible.add(text);
            }
            return text;
        } catch (MistakeException e) {
            throw errors.of(e, place);
        }
    }
}
