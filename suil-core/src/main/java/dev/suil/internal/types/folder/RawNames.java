package dev.suil.internal.types.folder;

import dev.suil.resource.Sh;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.stream.Collectors;

/** The names of files on a host, which can have any bytes. A byte that is not UTF-8 is kept as a lone surrogate. */
final class RawNames {

    private static final int STRAY = 0xdc00;

    private RawNames() {}

    /** @param bytes one character for each byte */
    static String decode(String bytes) {
        boolean ascii = true;
        for (int at = 0; ascii && at < bytes.length(); at++) {
            ascii = bytes.charAt(at) < 0x80;
        }
        if (ascii) {
            return bytes;
        }
        ByteBuffer in = ByteBuffer.wrap(bytes.getBytes(StandardCharsets.ISO_8859_1));
        CharBuffer out = CharBuffer.allocate(bytes.length());
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        while (decoder.decode(in, out, true).isError()) {
            out.put((char) (STRAY + (in.get() & 0xff)));
        }
        return out.flip().toString();
    }

    private static boolean isStray(int codePoint) {
        return codePoint >= STRAY && codePoint <= STRAY + 0xff;
    }

    private static boolean hasStray(String name) {
        for (int at = 0; at < name.length(); at++) {
            if (Character.isLowSurrogate(name.charAt(at))) {
                return name.codePoints().anyMatch(RawNames::isStray);
            }
        }
        return false;
    }

    static String shown(String name) {
        return !hasStray(name)
                ? name
                : name.codePoints()
                        .mapToObj(one -> Character.toString(isStray(one) ? 0xfffd : one))
                        .collect(Collectors.joining());
    }

    /** The name as a shell word on one line. The shell must have a line break in {@code $nl}. */
    static String word(String name) {
        String quoted = Sh.quote(name).replace("\n", "'\"$nl\"'");
        return !hasStray(name)
                ? quoted
                : quoted.codePoints()
                        .mapToObj(one -> isStray(one)
                                ? "'\"$(printf '\\" + Integer.toOctalString(one - STRAY) + "')\"'"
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
