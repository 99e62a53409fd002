package dev.suil.internal.template.eval;

import dev.suil.internal.files.Placeholder;
import dev.suil.internal.template.syntax.JinjaSettings;
import dev.suil.internal.template.syntax.MistakeException;
import dev.suil.internal.template.syntax.TemplateParser;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Compiles the templates of one module, each file once. Thread-safe. */
public final class TemplateFiles {

    private final Function<String, Optional<String>> sources;
    private final JinjaSettings settings;
    private final Map<String, ParsedTemplate> parsed = new ConcurrentHashMap<>();

    /** For the files with a header, whose settings also apply to the files that they include. */
    private final Map<JinjaSettings, TemplateFiles> variants;

    /** @param sources returns the text of a template file by its name */
    public TemplateFiles(Function<String, Optional<String>> sources) {
        this(sources, JinjaSettings.OF_ANSIBLE, new ConcurrentHashMap<>());
        variants.put(settings, this);
    }

    private TemplateFiles(
            Function<String, Optional<String>> sources,
            JinjaSettings settings,
            Map<JinjaSettings, TemplateFiles> variants) {
        this.sources = sources;
        this.settings = settings;
        this.variants = variants;
    }

    /**
     * The template file {@code name}; empty if there is none.
     *
     * @throws MistakeException if it is not a valid template
     */
    public Optional<ParsedTemplate> file(String name) {
        ParsedTemplate known = parsed.get(name);
        if (known != null) {
            return Optional.of(known);
        }
        return sources.apply(name).map(source -> {
            Placeholder.of(source).ifPresent(found -> {
                throw new MistakeException(found.message(), found.hint(), name, 1);
            });
            JinjaSettings own = settings.of(source, name);
            TemplateFiles files = variants.computeIfAbsent(own, other -> new TemplateFiles(sources, other, variants));
            ParsedTemplate template =
                    new ParsedTemplate(name, source, TemplateParser.parse(source, own, false, name), files);
            parsed.put(name, template);
            return template;
        });
    }

    /** @param inString whether it is a string of the module, and not a condition */
    public ParsedTemplate inPlace(String source, boolean inString) {
        String name = MistakeException.IN_PLACE;
        return new ParsedTemplate(
                name, source, TemplateParser.parse(source, settings.of(source, name), inString, name), this);
    }

    public ParsedTemplate path(List<String> keys) {
        return new ParsedTemplate(MistakeException.IN_PLACE, "", TemplateParser.path(keys), this);
    }

    boolean has(String name) {
        return parsed.containsKey(name) || sources.apply(name).isPresent();
    }
}
