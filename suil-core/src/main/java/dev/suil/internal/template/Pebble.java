package dev.suil.internal.template;

import dev.suil.internal.files.Placeholder;
import dev.suil.internal.support.text.Messages;
import io.pebbletemplates.pebble.PebbleEngine;
import io.pebbletemplates.pebble.cache.PebbleCache;
import io.pebbletemplates.pebble.error.LoaderException;
import io.pebbletemplates.pebble.extension.ExtensionRegistry;
import io.pebbletemplates.pebble.extension.NodeVisitorFactory;
import io.pebbletemplates.pebble.lexer.LexerImpl;
import io.pebbletemplates.pebble.lexer.Token;
import io.pebbletemplates.pebble.lexer.TokenStream;
import io.pebbletemplates.pebble.loader.StringLoader;
import io.pebbletemplates.pebble.node.RootNode;
import io.pebbletemplates.pebble.template.PebbleTemplate;
import java.io.StringReader;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The template engine for one module. Pebble's engine gets its templates from this cache, which compiles them itself:
 * suil has its own grammar, and Pebble offers no other hook for that.
 */
final class Pebble implements PebbleCache<Object, PebbleTemplate> {

    private static final int LONGEST = 64 * 1024 * 1024;

    private final PebbleEngine engine;
    /** The settings if templates have Jinja's meaning; null if not. */
    private final @Nullable JinjaSettings jinja;
    /** The engines for files with a header, whose settings also apply to the files that they include. */
    private final Map<JinjaSettings, Pebble> variants = new ConcurrentHashMap<>();

    private final Function<String, Optional<String>> files;
    private final Map<String, Compiled> compiled = new ConcurrentHashMap<>();

    /** @param files returns the text of a template file by its name */
    Pebble(Function<String, Optional<String>> files, @Nullable JinjaSettings jinja) {
        this.files = files;
        this.jinja = jinja;
        this.engine = new PebbleEngine.Builder()
                .loader(new StringLoader())
                .templateCache(this)
                .extension(new Language())
                .registerExtensionCustomizer(Language.Without::new)
                .allowOverrideCoreOperators(true)
                .strictVariables(true)
                .newLineTrimming(false)
                .defaultLocale(Locale.ROOT)
                .maxRenderedSize(LONGEST)
                .build();
    }

    /** The template file {@code name}. */
    Compiled file(String name) {
        Rendering.opens(name);
        Compiled known = compiled.get(name);
        if (known == null) {
            String source = files.apply(name)
                    .orElseThrow(() -> new LoaderException(null, Messages.text("Pebble.unknownTemplate", name)));
            Placeholder.of(source).ifPresent(found -> {
                throw new MistakeException(found.message(), found.hint(), 1, name);
            });
            JinjaSettings settings = jinja == null ? null : jinja.of(source, name);
            known = settings == null || settings.equals(jinja)
                    ? compile(source, name, false)
                    : variants.computeIfAbsent(settings, other -> new Pebble(files, other))
                            .file(name);
            compiled.put(name, known);
        }
        return known;
    }

    boolean has(String name) {
        Rendering.opens(name);
        return compiled.containsKey(name) || files.apply(name).isPresent();
    }

    /** The file that the template {@code from} means by {@code name}. Ansible also looks beside it and in the role. */
    String near(String from, String name) {
        if (jinja == null) {
            return name;
        }
        String plain = name.replaceFirst("^\\./", "");
        return Stream.of(
                        plain,
                        plain.replaceFirst("^templates/", ""),
                        from.substring(0, from.lastIndexOf('/') + 1) + plain)
                .filter(this::has)
                .findFirst()
                .orElse(name);
    }

    @Override
    public PebbleTemplate computeIfAbsent(Object name, Function<? super Object, ? extends PebbleTemplate> byTheEngine) {
        return file(name.toString());
    }

    @Override
    public void invalidateAll() {
        compiled.clear();
    }

    /**
     * Compiles a template.
     *
     * @param name its name in errors
     * @param inString whether it is a string of the module, not a file or a condition
     */
    Compiled compile(String source, String name, boolean inString) {
        ExtensionRegistry registry = engine.getExtensionRegistry();
        List<Token> tokens = jinja != null
                ? new JinjaLexer(source, jinja.of(source, name), inString, name).tokens()
                : new LexerImpl(
                                engine.getSyntax(),
                                registry.getUnaryOperators().values(),
                                registry.getBinaryOperators().values())
                        .tokenize(new StringReader(BlockLines.drop(source)), name)
                        .getTokens();
        TokenStream stream = new TokenStream(tokens, name);
        RootNode root;
        TemplateReads.Found names;
        try {
            root = new TemplateParser(stream, jinja != null, this).parse(stream);
            SharedName.findUses(root.getBody(), SharedName.Use.OTHER);
            names = TemplateReads.of(root.getBody(), tokens, name, jinja != null);
        } catch (StackOverflowError e) {
            throw TemplateReads.tooDeep(stream.current().getLineNumber(), name);
        }
        Compiled template =
                new Compiled(engine, root, name, names, jinja == null ? -1 : Compiled.finalNewlines(source));
        for (NodeVisitorFactory visitor : registry.getNodeVisitors()) {
            visitor.createVisitor(template).visit(root);
        }
        return template;
    }

    /**
     * Removes the line ending after a block tag or comment, so that a line with only a tag leaves no empty line. The
     * line ending moves into the tag, where it is not printed and the line numbers stay correct.
     */
    private static final class BlockLines {

        private static final Pattern RAW = Pattern.compile(
                "\\{%(-?)\\s*raw\\s*(?:-%}(\\s*)|%})(.*?)(?:(\\s*)\\{%-|\\{%)\\s*endraw\\s*(-?)%}", Pattern.DOTALL);

        private final String source;
        private final StringBuilder out;
        private int copied;

        private BlockLines(String source) {
            this.source = source;
            this.out = new StringBuilder(source.length());
        }

        static String drop(String source) {
            return source.contains("{%") || source.contains("{#") ? new BlockLines(source).drop() : source;
        }

        private String drop() {
            Matcher raw = source.contains("endraw") ? RAW.matcher(source) : null;
            int open = next(0);
            while (open >= 0) {
                if (raw != null && raw.region(open, source.length()).lookingAt()) {
                    open = next(quote(raw));
                    continue;
                }
                char kind = source.charAt(open + 1);
                int close = kind == '#' ? source.indexOf("#}", open + 2) : close(open + 2, kind == '{' ? '}' : '%');
                if (close < 0) {
                    break; // the parser reports it
                }
                if (kind != '{') {
                    moveLineEnd(close);
                }
                open = isVerbatim(open, close) ? source.lastIndexOf("{%", endOfVerbatim(close)) : next(close + 2);
            }
            return out.append(source, copied, source.length()).toString();
        }

        /** Writes a {@code raw} block as a string, because Pebble's {@code verbatim} trims it. Returns its end. */
        private int quote(Matcher raw) {
            int end =
                    raw.end() + (source.startsWith("\r\n", raw.end()) ? 2 : source.startsWith("\n", raw.end()) ? 1 : 0);
            String text = raw.group(3).replace("\\", "\\\\").replace("'", "\\'");
            long lines = source.substring(raw.start(), end)
                            .chars()
                            .filter(c -> c == '\n')
                            .count()
                    - text.chars().filter(c -> c == '\n').count();
            out.append(source, copied, raw.start())
                    .append("{{")
                    .append(raw.group(1))
                    .append(" '")
                    .append(text)
                    .append("' ");
            out.append("\n".repeat((int) lines)).append(raw.group(5)).append("}}");
            copied = end;
            return end;
        }

        /** The position of the next tag; negative if there is none. */
        private int next(int from) {
            int at = source.indexOf('{', from);
            while (at >= 0 && (at + 1 == source.length() || "{%#".indexOf(source.charAt(at + 1)) < 0)) {
                at = source.indexOf('{', at + 1);
            }
            return at;
        }

        private boolean isVerbatim(int open, int close) {
            return source.charAt(open + 1) == '%'
                    && source.substring(open + 2, close).matches("-?\\s*verbatim\\s*-?")
                    && endOfVerbatim(close) >= 0;
        }

        private int endOfVerbatim(int from) {
            return source.indexOf("endverbatim", from);
        }

        private void moveLineEnd(int close) {
            int after = close + 2;
            int end = source.startsWith("\r\n", after) ? after + 2 : source.startsWith("\n", after) ? after + 1 : after;
            if (end > after && source.charAt(close - 1) != '-') { // '-%}' removes all whitespace anyway
                out.append(source, copied, close).append(source, after, end).append(source, close, after);
                copied = end;
            }
        }

        /** The position where a tag ends; negative if it is unclosed. Closing delimiters inside strings are skipped. */
        private int close(int from, char end) {
            char quote = 0;
            for (int i = from; i + 1 < source.length(); i++) {
                char c = source.charAt(i);
                if (quote != 0) {
                    i += c == '\\' ? 1 : 0;
                    quote = c == quote ? 0 : quote;
                } else if (c == '"' || c == '\'') {
                    quote = c;
                } else if (c == end && source.charAt(i + 1) == '}') {
                    return i;
                }
            }
            return -1;
        }
    }
}
