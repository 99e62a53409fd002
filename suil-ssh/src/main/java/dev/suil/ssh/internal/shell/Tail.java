package dev.suil.ssh.internal.shell;

import dev.suil.internal.support.text.Messages;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Keeps the last lines of arbitrarily long output. A partial first line is dropped, because it could contain the end of
 * a secret that redaction would miss. Thread-safe.
 */
final class Tail {

    private final int size;
    private byte[] ring = new byte[0];
    private long total;

    Tail(int size) {
        this.size = size;
    }

    synchronized void add(byte[] bytes, int offset, int length) {
        if (ring.length < size && total + length > ring.length) {
            // Most output is short, and each host of a run has several of these.
            ring = Arrays.copyOf(ring, (int) Math.min(size, 2 * (total + length)));
        }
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
                : Messages.text("Tail.longLine", size / 1024);
    }

    synchronized boolean isCut() {
        return total > size;
    }
}
