package dev.suil.internal.types.edit;

import dev.suil.internal.support.text.Utf8;
import dev.suil.internal.types.lines.TextLines;
import java.nio.charset.StandardCharsets;

/**
 * Turns a line in which each character is a byte into one of UTF-8 characters, and back. A byte that is not part of a
 * character stays one of its own, as a lone surrogate, which no valid text has.
 */
final class Characters {

    private Characters() {}

    static String of(String bytes) {
        return isAscii(bytes) ? bytes : Utf8.keepingBytes(bytes.getBytes(StandardCharsets.ISO_8859_1));
    }

    static String bytes(String characters) {
        if (isAscii(characters)) {
            return characters;
        }
        StringBuilder bytes = new StringBuilder();
        characters
                .codePoints()
                .forEach(point -> bytes.append(
                        Utf8.isStray(point)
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
