package dev.suil.ssh.internal.shell;

import java.security.SecureRandom;
import java.util.HexFormat;

/** A random token that prefixes the protocol lines in a shell's output. Other output cannot contain it. */
public record Mark(String text) {

    private static final int BYTES = 16;

    /** Creates a random alphanumeric mark. */
    public static Mark random() {
        byte[] bytes = new byte[BYTES];
        new SecureRandom().nextBytes(bytes);
        return new Mark("suil" + HexFormat.of().formatHex(bytes));
    }
}
