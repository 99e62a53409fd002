package dev.suil.internal.types.folder;

import dev.suil.internal.support.text.Utf8;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.stream.Collectors;

/** The names of files on a host, which can have any bytes. A byte that is not UTF-8 is kept as a lone surrogate. */
final class RawNames {

    private RawNames() {}

    /** @param bytes one character for each byte */
    static String decode(String bytes) {
        return Utf8.keepingBytes(bytes.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static boolean hasStray(String name) {
        for (int at = 0; at < name.length(); at++) {
            if (Character.isLowSurrogate(name.charAt(at))) {
                return name.codePoints().anyMatch(Utf8::isStray);
            }
        }
        return false;
    }

    static String shown(String name) {
        return !hasStray(name)
                ? name
                : name.codePoints()
                        .mapToObj(one -> Character.toString(Utf8.isStray(one) ? 0xfffd : one))
                        .collect(Collectors.joining());
    }

    /** The name as a shell word on one line. The shell must have a line break in {@code $nl}. */
    static String word(String name) {
        String quoted = Sh.quote(name).replace("\n", "'\"$nl\"'");
        return !hasStray(name)
                ? quoted
                : quoted.codePoints()
                        .mapToObj(one -> Utf8.isStray(one)
                                ? "'\"$(printf '\\" + Integer.toOctalString(one - Utf8.STRAY) + "')\"'"
                                : Character.toString(one))
                        .collect(Collectors.joining());
    }

    /** Each name as a shell word after a space and {@code start}. */
    static String words(String start, Collection<String> names) {
        StringBuilder words = new StringBuilder();
        names.forEach(name -> words.append(' ').append(word(start + name)));
        return words.toString();
    }

    /** The name in a line of a list. No path has two slashes in a row. */
    static String inLine(String name) {
        return name.replace("\n", "//n").replace("\r", "//r");
    }

    static String ofLine(String text) {
        return text.replace("//n", "\n").replace("//r", "\r");
    }
}
