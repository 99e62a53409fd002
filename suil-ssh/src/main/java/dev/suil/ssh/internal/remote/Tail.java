package dev.suil.ssh.internal.remote;

import dev.suil.internal.text.Messages;
import java.nio.charset.StandardCharsets;

/**
 * Keeps the end of an output of any length, in whole lines. A line without its beginning is left out: it could be the
 * rest of a secret, which could then not be recognized. Thread-safe.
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

    /** The kept text. Invalid UTF-8 is replaced. */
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
