package dev.suil.internal.secret;

import dev.suil.problem.ProblemCode;
import java.util.Optional;

/**
 * Thrown if a secret, a key or a recipient cannot be used. The message never contains a key or plain text. No cause is
 * attached, because messages from the age library may contain either.
 */
public final class SecretException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The reason. */
    public enum Kind {
        /** A string is not a valid recipient. */
        BAD_RECIPIENT,
        /** A string is not a valid key. */
        BAD_KEY,
        /** There is no key. */
        NO_KEY,
        /** A variable has no value. */
        NO_VALUE,
        /** There are keys, but none of them can decrypt the secret. */
        WRONG_KEY,
        /** The bytes are not an age file, or the file is damaged. */
        MALFORMED,
        /** The plain text is not valid UTF-8. */
        NOT_TEXT
    }

    private final Kind kind;

    SecretException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }

    /** The problem code for a secret in a workspace; empty if the cause is a setting, not the workspace. */
    public Optional<ProblemCode> code() {
        return switch (kind) {
            case NO_KEY -> Optional.of(ProblemCode.SECRET_NO_KEY);
            case NO_VALUE -> Optional.of(ProblemCode.SECRET_NO_VALUE);
            case WRONG_KEY -> Optional.of(ProblemCode.SECRET_WRONG_KEY);
            case MALFORMED, NOT_TEXT -> Optional.of(ProblemCode.SECRET_MALFORMED);
            case BAD_RECIPIENT, BAD_KEY -> Optional.empty();
        };
    }
}
