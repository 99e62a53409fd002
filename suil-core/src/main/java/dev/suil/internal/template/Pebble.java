package dev.suil.internal.template;

import dev.suil.internal.text.Messages;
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
import io.pebbletemplates.pebble.parser.ParserImpl;
import io.pebbletemplates.pebble.parser.ParserOptions;
import io.pebbletemplates.pebble.template.PebbleTemplate;
import java.io.StringReader;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The template engine for one module. Pebble's engine gets its templates from this cache, which compiles them itself:
 * suil changes the tokens between Pebble's lexer and parser, and Pebble offers no other hook for that.
 */
final class Pebble implements PebbleCache<Object, PebbleTemplate> {

    private static final int LONGEST = 64 * 1024 * 1024;

    private final PebbleEngine engine;
    private final ParserOptions options = new ParserOptions();
    private final Function<String, Optional<String>> files;
    private final Map<String, Compiled> compiled = new ConcurrentHashMap<>();

    /** @param files returns the text of a template file by its name */
    Pebble(Function<String, Optional<String>> files) {
        this.files = files;
        this.options.setLiteralNumbersAsBigDecimals(true); // they keep their text: 22.10 does not become 22.1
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
        Compiled known = compiled.get(name);
        if (known == null) {
            String source = files.apply(name)
                    .orElseThrow(() -> new LoaderException(null, Messages.text("Pebble.unknownTemplate", name)));
            known = compile(source, name);
            compiled.put(name, known);
        }
        return known;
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
     */
    Compiled compile(String source, String name) {
        ExtensionRegistry registry = engine.getExtensionRegistry();
        TokenStream read = new LexerImpl(
                        engine.getSyntax(),
                        registry.getUnaryOperators().values(),
                        registry.getBinaryOperators().values())
                .tokenize(new StringReader(BlockLines.drop(source)), name);
        RootNode root = new ParserImpl(
                        registry.getUnaryOperators(),
                        registry.getBinaryOperators(),
                        registry.getTokenParsers(),
                        options)
                .parse(new TokenStream(TemplateTokens.adapted(read.getTokens()), name));
        Compiled template =
                new Compiled(engine, root, name, UsedNames.of(root.getBody(), imported(read.getTokens()), name));
        for (NodeVisitorFactory visitor : registry.getNodeVisitors()) {
            visitor.createVisitor(template).visit(root);
        }
        return template;
    }

    /** The names that <code>{% import 'file' as name %}</code> gives to files. */
    private static Set<String> imported(List<Token> tokens) {
        Set<String> names = new HashSet<>();
        for (int i = 1; i < tokens.size(); i++) {
            if (tokens.get(i - 1).test(Token.Type.NAME, "as")) {
                names.add(tokens.get(i).getValue());
            }
        }
        return names;
    }

    /**
     * Removes the line ending after a block tag or comment, so that a line with only a tag leaves no empty line. The
     * line ending moves into the tag, where it is not printed and the line numbers stay correct.
     */
    private static final class BlockLines {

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
            int open = next(0);
            while (open >= 0) {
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
