package dev.suil.internal.types.removal;

import java.util.Locale;
import java.util.Set;

/** An item in one line, which a user can copy from a message into a {@code module.yaml}. */
public record ItemText(String fields) {

    private static final Set<String> NO_STRINGS = Set.of("yes", "no", "on", "off", "true", "false", "null");

    public static ItemText of(String type, String name) {
        return new ItemText(type + ": " + quoted(name));
    }

    public ItemText text(String field, String value) {
        return yaml(field, quoted(value));
    }

    public ItemText yaml(String field, String value) {
        return new ItemText(fields + ", " + field + ": " + value);
    }

    public String absent() {
        return yaml("absent", "yes").toString();
    }

    @Override
    public String toString() {
        return "{" + fields + "}";
    }

    /** The text as a string of YAML in which no template starts. */
    public static String quoted(String text) {
        if (text.matches("[A-Za-z_/][\\w./@%-]*") && !NO_STRINGS.contains(text.toLowerCase(Locale.ROOT))) {
            return text;
        }
        String literal = text.matches("(?s).*\\{[{%#].*") ? "{% raw %}" + text + "{% endraw %}" : text;
        return '"' + literal.replace("\\", "\\\\").replace("\"", "\\\"").replace("\t", "\\t") + '"';
    }
}
