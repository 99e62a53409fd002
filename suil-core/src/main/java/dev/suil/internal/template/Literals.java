package dev.suil.internal.template;

import dev.suil.internal.template.python.Numbers;
import dev.suil.internal.template.python.Python;
import io.pebbletemplates.pebble.lexer.Token;
import io.pebbletemplates.pebble.node.expression.Expression;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The values of the numbers, strings and mappings that are written in an expression. */
final class Literals {

    private Literals() {}

    static Object number(Token token, boolean jinja) {
        String text = token.getValue();
        if (!jinja) {
            // It keeps its text: 22.10 does not become 22.1.
            return token.test(Token.Type.LONG) ? Long.valueOf(text) : new BigDecimal(text);
        }
        int base = text.startsWith("0x") ? 16 : text.startsWith("0o") ? 8 : text.startsWith("0b") ? 2 : 10;
        if (base == 10 && !text.matches("\\d+")) {
            return Double.valueOf(text);
        }
        return Numbers.of(new BigInteger(base == 10 ? text : text.substring(2), base));
    }

    /** A string of suil's own language, whose escapes Pebble's lexer leaves alone. */
    static String unescaped(String text) {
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

    /** @param parts the keys and values in turn; the mapping keeps their order */
    static Term mapping(List<Expression<?>> parts, int line) {
        return new Term(Term.Kind.OTHER, "{", parts, line, (self, context) -> {
            List<@Nullable Object> values = Term.values(parts, self, context);
            Map<@Nullable Object, @Nullable Object> mapping = new LinkedHashMap<>();
            for (int i = 0; i < values.size(); i += 2) {
                mapping.put(Python.asKey(DataAttributes.plain(values.get(i))), values.get(i + 1));
            }
            return mapping;
        });
    }
}
