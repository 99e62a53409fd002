package dev.suil.internal.types.edit;

import dev.suil.internal.types.base.TextLines;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;

/**
 * Turns a line in which each character is a byte into one of UTF-8 characters, and back. A byte that is not part of a
 * character stays one of its own, as a lone surrogate, which no valid text has.
 */
final class Characters {

    private static final int STRAY = 0xDC00;

    private Characters() {}

    static String of(String bytes) {
        if (isAscii(bytes)) {
            return bytes;
        }
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes.getBytes(StandardCharsets.ISO_8859_1));
        CharBuffer out = CharBuffer.allocate(bytes.length());
        while (decoder.decode(in, out, true).isError()) {
            out.put((char) (STRAY | Byte.toUnsignedInt(in.get())));
        }
        return out.flip().toString();
    }

    static String bytes(String characters) {
        if (isAscii(characters)) {
            return characters;
        }
        StringBuilder bytes = new StringBuilder();
        characters
                .codePoints()
                .forEach(point -> bytes.append(
                        (point & ~0xFF) == STRAY
                                ? Character.toString(point & 0xFF)
                                : TextLines.bytesOf(Character.toString(point))));
        return bytes.toString();
    }

    private static boolean isAscii(String text) {
        for (int at = 0; at < text.length(); at++) {
            if (text.charAt(at) > 0x7F) {
                return false;
            }
        }
        return true;
    }
}
