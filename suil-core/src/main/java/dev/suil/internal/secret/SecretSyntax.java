package dev.suil.internal.secret;

import java.util.Base64;

/** How an encrypted value is written. suil always reads both. */
public enum SecretSyntax {
    /** {@code !ENC[BASE64]}, which other programs cannot read as YAML. */
    BRACKETS,
    /** {@code !ENC BASE64}. */
    YAML;

    public String write(byte[] ciphertext) {
        return write(ciphertext, "");
    }

    /** @param afterTag an anchor or a comment that follows the tag, with the space before it */
    public String write(byte[] ciphertext, String afterTag) {
        String payload = Base64.getEncoder().encodeToString(ciphertext);
        if (this == BRACKETS) {
            return "!ENC[" + payload + "]" + afterTag;
        }
        return "!ENC" + afterTag + (afterTag.equals(afterTag.stripTrailing()) ? " " : "") + payload;
    }
}
