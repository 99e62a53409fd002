package dev.suil.internal.secret;

import dev.suil.internal.support.text.Messages;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** Checks the structure of a binary age file without a key. Only a key can show whether the file can be decrypted. */
public final class AgeHeader {

    private static final byte[] VERSION = ascii("age-encryption.org/v1\n");
    private static final byte[] STANZA = ascii("-> ");
    /**
     * The suffix of stanza types that are not recipients. These stanzas only test that readers ignore unknown types.
     */
    private static final byte[] GREASE = ascii("-grease");

    private static final byte[] MAC = ascii("--- ");
    private static final byte[] ARMOR = ascii("-----BEGIN AGE");

    /** A payload is a nonce of 16 bytes and at least one chunk. Even an empty chunk has a tag of 16 bytes. */
    private static final int LEAST_PAYLOAD = 32;

    private AgeHeader() {}

    /** Why {@code bytes} is not a binary age file, as a sentence fragment; empty if no error was found. */
    public static Optional<String> flaw(byte[] bytes) {
        if (startsWith(bytes, 0, ARMOR)) {
            return Optional.of(Messages.text("AgeHeader.armored"));
        }
        if (!startsWith(bytes, 0, VERSION)) {
            return Optional.of(Messages.text("AgeHeader.wrongStart"));
        }
        int line = VERSION.length;
        boolean hasStanza = false;
        while (line < bytes.length && !startsWith(bytes, line, MAC)) {
            hasStanza |= startsWith(bytes, line, STANZA);
            line = lineAfter(bytes, line);
        }
        if (!hasStanza) {
            return Optional.of(Messages.text("AgeHeader.noRecipient"));
        }
        int payload = line < bytes.length ? lineAfter(bytes, line) : bytes.length;
        if (bytes.length - payload < LEAST_PAYLOAD) {
            return Optional.of(Messages.text("AgeHeader.incomplete"));
        }
        return Optional.empty();
    }

    /** The number of recipients in the header. The key of any one of them can decrypt the file. */
    public static int recipients(byte[] bytes) {
        int recipients = 0;
        for (int line = 0; line < bytes.length && !startsWith(bytes, line, MAC); line = lineAfter(bytes, line)) {
            boolean grease = startsWith(bytes, lastLetters(bytes, line), GREASE);
            recipients += startsWith(bytes, line, STANZA) && !grease ? 1 : 0;
        }
        return recipients;
    }

    /** The position of the type suffix in the stanza that starts at {@code line}. */
    private static int lastLetters(byte[] bytes, int line) {
        int end = line + STANZA.length;
        while (end < bytes.length && bytes[end] != ' ' && bytes[end] != '\n') {
            end++;
        }
        return Math.max(line, end - GREASE.length);
    }

    private static int lineAfter(byte[] bytes, int from) {
        for (int i = from; i < bytes.length; i++) {
            if (bytes[i] == '\n') {
                return i + 1;
            }
        }
        return bytes.length;
    }

    private static boolean startsWith(byte[] bytes, int from, byte[] prefix) {
        int to = from + prefix.length;
        return to <= bytes.length && Arrays.equals(bytes, from, to, prefix, 0, prefix.length);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
