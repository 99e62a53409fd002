package dev.suil.internal.secret;

import dev.suil.internal.support.text.TextFiles;
import java.util.Base64;
import java.util.Optional;

/** The form of a secret in YAML: {@code !ENC[...]} around the base64 of a binary age file, on one line. */
public final class EncryptedValue {

    private static final String START = "!ENC[";
    private static final String END = "]";

    private EncryptedValue() {}

    /** Formats {@code ciphertext} as {@code !ENC[...]}. */
    public static String write(byte[] ciphertext) {
        return START + Base64.getEncoder().encodeToString(ciphertext) + END;
    }

    /** Reads {@code !ENC[payload]}, which may be folded, or a bare payload; empty if it is not base64. */
    public static Optional<byte[]> read(String text) {
        String payload = TextFiles.withoutMark(text).strip();
        if (payload.startsWith(START) && payload.endsWith(END)) {
            payload = payload.substring(START.length(), payload.length() - END.length())
                    .replaceAll("\\s+", "");
        }
        if (payload.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(Base64.getDecoder().decode(payload));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
