package dev.suil.internal.template;

import dev.suil.internal.support.text.Messages;
import io.pebbletemplates.pebble.error.PebbleException;
import org.jspecify.annotations.Nullable;

/** A mistake in a template, with a message written by suil. The message never shows a value, which may be a secret. */
final class MistakeException extends PebbleException {

    private static final long serialVersionUID = 1L;

    private final @Nullable String hint;

    MistakeException(String message, @Nullable String hint, int line, String file) {
        super(null, message, line, file);
        this.hint = hint;
    }

    MistakeException(String message, int line, String file) {
        this(message, null, line, file);
    }

    /** The mistake for a value that cannot be used. Only suil's own messages are shown: Java's may hold the value. */
    static MistakeException of(IllegalArgumentException e, String prefix, int line, String file) {
        boolean own = e.getClass() == IllegalArgumentException.class;
        return new MistakeException(
                prefix + (own ? e.getMessage() : Messages.text("MistakeException.badValue")), line, file);
    }

    @Nullable
    String hint() {
        return hint;
    }
}
