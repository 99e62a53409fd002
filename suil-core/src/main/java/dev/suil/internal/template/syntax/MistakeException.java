package dev.suil.internal.template.syntax;

import dev.suil.internal.support.text.Messages;
import org.jspecify.annotations.Nullable;

/** A mistake in a template. The message never shows a value, which may be a secret. */
public class MistakeException extends RuntimeException {

    /** The name of a string or an expression that is written in place, and is not a template file. */
    public static final String IN_PLACE = "";

    private static final long serialVersionUID = 1L;

    private final String message;
    private final @Nullable String hint;
    private final String file;
    private final int line;
    private final @Nullable String word;

    /** @param word what to point at on the line; null for its start */
    public MistakeException(String message, @Nullable String hint, String file, int line, @Nullable String word) {
        super(message, null, false, false);
        this.message = message;
        this.hint = hint;
        this.file = file;
        this.line = line;
        this.word = word;
    }

    public MistakeException(String message, @Nullable String hint, String file, int line) {
        this(message, hint, file, line, null);
    }

    /** The mistake for a value that cannot be used. Only suil's own messages are shown: Java's may hold the value. */
    public static MistakeException of(IllegalArgumentException e, String prefix, String file, int line) {
        boolean own = e.getClass() == IllegalArgumentException.class;
        return new MistakeException(
                prefix + (own ? e.getMessage() : Messages.text("MistakeException.badValue")), null, file, line);
    }

    public static MistakeException tooDeep(String file, int line) {
        return new MistakeException(
                Messages.text("TemplateReads.tooDeep"), Messages.text("TemplateReads.tooDeepHint"), file, line);
    }

    @Override
    public String getMessage() {
        return message;
    }

    public @Nullable String hint() {
        return hint;
    }

    public String file() {
        return file;
    }

    public int line() {
        return line;
    }

    public @Nullable String word() {
        return word;
    }
}
