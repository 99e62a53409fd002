package dev.suil.internal.secret;

import dev.suil.internal.support.text.TextFiles;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The form of a secret in YAML: {@code !ENC} and the base64 of a binary age file, in either {@link SecretSyntax}. */
public final class EncryptedValue {

    private static final Pattern TAGGED = Pattern.compile("(?s)!ENC(?:\\s*\\[(.*)]|\\s(.*))");

    private EncryptedValue() {}

    /** Reads a tag and its payload, which may be folded, or a bare payload; empty if it is not base64. */
    public static Optional<byte[]> read(String text) {
        String payload = TextFiles.withoutMark(text).strip();
        Matcher tagged = TAGGED.matcher(payload);
        if (tagged.matches()) {
            payload = tagged.replaceFirst("$1$2").replaceAll("\\s+", "");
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
