package dev.suil.internal.template.syntax;

import dev.suil.internal.support.text.Messages;
import org.jspecify.annotations.Nullable;

/** A piece of a template's source. The text of a string is its value, without quotes and escapes. */
record Token(Type type, String text, int line) {

    enum Type {
        TEXT,
        PRINT_START,
        PRINT_END,
        TAG_START,
        TAG_END,
        NAME,
        NUMBER,
        STRING,
        SIGN,
        /** See {@link Statement.LostBreak}. */
        LOST_BREAK,
        END
    }

    /** The text of a name or a sign; empty for any other token. */
    String symbol() {
        return type == Type.NAME || type == Type.SIGN ? text : "";
    }

    boolean opens() {
        return type == Type.PRINT_START || type == Type.TAG_START;
    }
    /** @param hint null for none, or for that of a sign from another language */
    MistakeException unexpected(String file, @Nullable String hint) {
        if (type == Type.END) {
            return new MistakeException(
                    Messages.text("TemplateErrors.openTag"), Messages.text("TemplateErrors.closeTag"), file, line);
        }
        String meant = switch (type == Type.SIGN ? text : "") {
            case "=" -> "==";
            case "&" -> "and";
            default -> null;
        };
        return new MistakeException(
                Messages.text("TemplateErrors.unexpected", text),
                meant == null ? hint : Messages.text("Jinja.write", meant),
                file,
                line,
                text);
    }
}
