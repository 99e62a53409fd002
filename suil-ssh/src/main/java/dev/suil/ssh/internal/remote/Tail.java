package dev.suil.ssh.internal.remote;

import dev.suil.internal.text.Messages;
import java.nio.charset.StandardCharsets;

/**
 * Keeps the last lines of arbitrarily long output. A partial first line is dropped, because it could contain the end of
 * a secret that redaction would miss. Thread-safe.
 */
final class Tail {

    private final byte[] ring;
    private long total;

    Tail(int size) {
        ring = new byte[size];
    }

    synchronized void add(byte[] bytes, int offset, int length) {
        for (int i = Math.max(0, length - ring.length); i < length; i++) {
            ring[(int) ((total + i) % ring.length)] = bytes[offset + i];
        }
        total += length;
    }

    /** Returns the buffered text. Invalid UTF-8 is replaced. */
    synchronized String text() {
        int kept = (int) Math.min(total, ring.length);
        byte[] bytes = new byte[kept];
        for (int i = 0; i < kept; i++) {
            bytes[i] = ring[(int) ((total - kept + i) % ring.length)];
        }
        String text = new String(bytes, StandardCharsets.UTF_8);
        if (total <= kept) {
            return text;
        }
        int newline = text.indexOf('\n');
        return newline >= 0 && newline < text.length() - 1
                ? text.substring(newline + 1)
                : Messages.text("Tail.longLine", ring.length / 1024);
    }
}
