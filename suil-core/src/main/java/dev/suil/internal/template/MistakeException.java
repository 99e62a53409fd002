package dev.suil.internal.template;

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

    @Nullable
    String hint() {
        return hint;
    }
}
