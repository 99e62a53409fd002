package dev.suil.internal.yaml;

import dev.suil.data.Origin;
import dev.suil.internal.support.data.Reference;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Shares equal strings between files, such as keys. A large workspace has millions of strings, but few distinct ones.
 * Evicts a string when another one needs its slot. Thread-safe without a lock: if two threads create the same string,
 * this only costs memory.
 */
public final class SharedTexts {

    /** Must be a power of two. */
    private static final int PLACES = 4096;
    /** Longer strings are rarely the same in two files. */
    private static final int LONGEST = 40;

    private final @Nullable String[] texts = new String[PLACES];
    private final @Nullable Reference[] references = new Reference[PLACES];

    /** Parses a reference, and shares its parts with equal ones; null if it is not valid. */
    @Nullable
    Reference reference(String text, Origin origin) {
        int hash = text.hashCode();
        int place = (hash ^ hash >>> 12) & PLACES - 1;
        Reference known = references[place];
        if (known != null && known.text().equals(text)) {
            return new Reference(known.text(), known.paths(), known.literals(), origin);
        }
        Reference read = ReferenceReader.read(text, origin, problem -> {}); // the other reader reports it
        references[place] = read;
        return read;
    }

    /** The string of {@code ascii} from {@code from} up to, but not including, {@code to}. */
    String of(byte[] ascii, int from, int to) {
        if (to - from > LONGEST) {
            return make(ascii, from, to);
        }
        int hash = 0;
        for (int i = from; i < to; i++) {
            hash = 31 * hash + ascii[i];
        }
        int place = (hash ^ hash >>> 12) & PLACES - 1;
        String known = texts[place];
        if (known != null && isSame(known, ascii, from, to)) {
            return known;
        }
        String made = make(ascii, from, to);
        texts[place] = made;
        return made;
    }

    private static boolean isSame(String known, byte[] ascii, int from, int to) {
        if (known.length() != to - from) {
            return false;
        }
        for (int i = from; i < to; i++) {
            if (known.charAt(i - from) != ascii[i]) {
                return false;
            }
        }
        return true;
    }

    private static String make(byte[] ascii, int from, int to) {
        return new String(ascii, from, to - from, StandardCharsets.ISO_8859_1);
    }
}
