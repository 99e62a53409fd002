package dev.suil.internal.template;

import io.pebbletemplates.pebble.lexer.Token;
import io.pebbletemplates.pebble.lexer.Token.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Rewrites template tokens where suil's language differs from Pebble's. */
final class TemplateTokens {

    /** An operator that no template can write: it makes {@code a} in {@code a ? b : c} a condition. */
    static final String CHOICE = "condition of ?";

    /**
     * A function that no template can call. Pebble reads {@code {a: b, c: d}} as a mapping whose key order varies
     * between processes, so suil rewrites it as a call with the list {@code [a, b, c, d]}.
     */
    static final String MAPPING = "mapping of";

    private TemplateTokens() {}

    static List<Token> adapted(List<Token> tokens) {
        List<Token> adapted = new ArrayList<>(tokens.size());
        Deque<Open> open = new ArrayDeque<>();
        for (int i = 0; i < tokens.size(); i++) {
            Token token = tokens.get(i);
            if (token.test(Type.STRING)) {
                token.setValue(unescaped(token.getValue()));
            } else if (token.test(Type.OPERATOR, "in") && isWalk(tokens, i)) {
                token.setType(Type.NAME);
            } else if (token.test(Type.PUNCTUATION, "{", "[", "(")) {
                // The order of an include's variables does not matter.
                boolean mapping =
                        token.test(Type.PUNCTUATION, "{") && !tokens.get(i - 1).test(Type.NAME, "with");
                open.push(new Open(mapping));
                if (mapping) {
                    adapted.add(new Token(Type.NAME, MAPPING, token.getLineNumber()));
                    adapted.add(new Token(Type.PUNCTUATION, "(", token.getLineNumber()));
                    token.setValue("[");
                }
            } else if (token.test(Type.PUNCTUATION, "}", "]", ")") && !open.isEmpty()) {
                if (open.pop().mapping) {
                    adapted.add(new Token(Type.PUNCTUATION, "]", token.getLineNumber()));
                    token.setValue(")");
                }
            } else if (token.test(Type.PUNCTUATION, ":")
                    && !open.isEmpty()
                    && open.element().endsKey()) {
                token.setValue(",");
            } else if (token.test(Type.PUNCTUATION, "?")) {
                if (!open.isEmpty()) {
                    open.element().choices++;
                }
                adapted.add(new Token(Type.OPERATOR, CHOICE, token.getLineNumber()));
                adapted.add(new Token(Type.NAME, "true", token.getLineNumber()));
            }
            adapted.add(token);
        }
        return adapted;
    }

    /** An open bracket. */
    private static final class Open {
        private final boolean mapping;
        /** The number of {@code ?} tokens still waiting for a matching {@code :}. */
        private int choices;

        Open(boolean mapping) {
            this.mapping = mapping;
        }

        /** Whether a {@code :} here ends a mapping key rather than the first branch of a ternary expression. */
        boolean endsKey() {
            if (choices > 0) {
                choices--;
                return false;
            }
            return mapping;
        }
    }

    /** Whether this is the {@code in} of {@code for x in xs}, which is not an operator. */
    private static boolean isWalk(List<Token> tokens, int in) {
        return in >= 3
                && tokens.get(in - 2).test(Type.NAME, "for")
                && tokens.get(in - 3).test(Type.EXECUTE_START);
    }

    private static String unescaped(String text) {
        if (text.indexOf('\\') < 0) {
            return text;
        }
        StringBuilder plain = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            int escape = c == '\\' && i + 1 < text.length() ? "nrt\\\"'".indexOf(text.charAt(i + 1)) : -1;
            if (escape < 0) {
                plain.append(c);
            } else {
                plain.append("\n\r\t\\\"'".charAt(escape));
                i++;
            }
        }
        return plain.toString();
    }
}
