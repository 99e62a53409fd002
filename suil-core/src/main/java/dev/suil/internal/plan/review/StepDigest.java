package dev.suil.internal.plan.review;

import dev.suil.internal.support.data.ValueDigest;
import dev.suil.resource.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The digest of one step in a saved plan. Of its 64 digits, 48 bind the step. Eight are a checksum of its commands and
 * eight one of its secrets, so that a refusal can say which of them differ.
 */
public record StepDigest(Object others, Object commands, Object secrets) {
    private static final String PREFIX = "sha256:";
    private static final int COMMANDS = PREFIX.length() + 48;
    private static final int SECRETS = COMMANDS + 8;

    /** Stands for the commands of a step that waits for a fact. Only its module's code and data bind it. */
    static final String EXPRESSION = "expression";

    public enum Difference {
        MODULE,
        COMMAND,
        SECRET,
        FIELD,
        /** Several parts differ, or a digest is missing. */
        UNKNOWN
    }

    String text() {
        String ofCommands = ValueDigest.of(commands);
        String whole = Bytes.of(ValueDigest.of(others) + ofCommands).sha256();
        return PREFIX
                + whole.substring(0, 48)
                + ofCommands.substring(0, 8)
                + ValueDigest.of(secrets).substring(0, 8);
    }

    public static boolean isOfExpression(@Nullable String digest) {
        return digest != null && digest.regionMatches(COMMANDS, ValueDigest.of(EXPRESSION), 0, 8);
    }

    /** Tells why two digests differ. */
    public static Difference between(@Nullable String one, @Nullable String other) {
        if (one == null || other == null) {
            return Difference.UNKNOWN;
        } else if (isOfExpression(one)) {
            return Difference.MODULE;
        }
        boolean sameCommands = one.regionMatches(COMMANDS, other, COMMANDS, 8);
        if (one.regionMatches(SECRETS, other, SECRETS, 8)) {
            return sameCommands ? Difference.FIELD : Difference.COMMAND;
        }
        return sameCommands ? Difference.SECRET : Difference.UNKNOWN;
    }
}
