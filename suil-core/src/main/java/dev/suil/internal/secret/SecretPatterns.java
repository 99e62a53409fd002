package dev.suil.internal.secret;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds many patterns in one pass. Patterns are grouped by their first four characters, which make one 64-bit key.
 * Whole patterns are compared only if the text has such a key. This needs far less memory than a state machine for all
 * forms of a private key.
 */
final class SecretPatterns {

    /** Shorter patterns are few and rare, so they are searched one by one. */
    private static final int KEYED_FROM = 4;

    private final List<SecretPattern> shorts = new ArrayList<>();
    /** A hash table with open addressing: a free slot has no bucket. A bucket starts with its longest pattern. */
    private final long[] keys;

    private final @Nullable List<SecretPattern>[] buckets;

    SecretPatterns(Collection<SecretPattern> patterns) {
        List<SecretPattern> longs = new ArrayList<>();
        for (SecretPattern pattern : patterns) {
            (pattern.text().length() < KEYED_FROM ? shorts : longs).add(pattern);
        }
        longs.sort(Comparator.comparingInt(
                        (SecretPattern pattern) -> pattern.text().length())
                .reversed());
        int size = Integer.highestOneBit(Math.max(16, longs.size() * 4 - 1));
        keys = new long[size];
        buckets = buckets(size);
        for (SecretPattern pattern : longs) {
            long key = 0;
            for (int i = 0; i < KEYED_FROM; i++) {
                key = key << 16 | pattern.text().charAt(i);
            }
            int slot = slot(key);
            List<SecretPattern> bucket = buckets[slot];
            if (bucket == null) {
                bucket = new ArrayList<>(2);
                keys[slot] = key;
                buckets[slot] = bucket;
            }
            bucket.add(pattern);
        }
    }

    /** The positions of the patterns as {@code [from, to)}, in order and without overlaps. */
    List<int[]> find(String text) {
        return united(whole(text));
    }

    /**
     * Like {@link #find}, but also finds a truncated pattern at the end of the string if at least {@code least}
     * characters remain.
     */
    List<int[]> findCut(String text, int least) {
        List<int[]> found = whole(text);
        for (@Nullable List<SecretPattern> bucket : buckets) {
            if (bucket != null) {
                for (SecretPattern pattern : bucket) {
                    begun(pattern.text(), text, least, found);
                }
            }
        }
        return united(found);
    }

    private static void begun(String pattern, String text, int least, List<int[]> found) {
        for (int length = Math.min(pattern.length() - 1, text.length()); length >= least; length--) {
            if (text.regionMatches(text.length() - length, pattern, 0, length)) {
                found.add(new int[] {text.length() - length, text.length()});
                return;
            }
        }
    }

    private List<int[]> whole(String text) {
        List<int[]> found = new ArrayList<>();
        long key = 0;
        for (int i = 0; i < text.length(); i++) {
            matchAny(shorts, text, i, found);
            key = key << 16 | text.charAt(i);
            int start = i - KEYED_FROM + 1;
            if (start >= 0) {
                List<SecretPattern> bucket = buckets[slot(key)];
                if (bucket != null) {
                    matchAny(bucket, text, start, found);
                }
            }
        }
        return found;
    }

    private static void matchAny(List<SecretPattern> bucket, String text, int start, List<int[]> found) {
        for (SecretPattern pattern : bucket) {
            match(pattern, text, start, found);
        }
    }

    private static void match(SecretPattern pattern, String text, int start, List<int[]> found) {
        if (text.startsWith(pattern.text(), start)) {
            int end = start + pattern.text().length();
            if (!pattern.alone() || (!isWord(text, start - 1) && !isWord(text, end))) {
                found.add(
                        new int[] {Math.max(0, start - pattern.before()), Math.min(text.length(), end + pattern.after())
                        });
            }
        }
    }

    private static boolean isWord(String text, int position) {
        return position >= 0 && position < text.length() && Character.isLetterOrDigit(text.charAt(position));
    }

    private static List<int[]> united(List<int[]> found) {
        found.sort(Comparator.comparingInt(range -> range[0]));
        List<int[]> united = new ArrayList<>();
        for (int[] range : found) {
            int[] last = united.isEmpty() ? null : united.get(united.size() - 1);
            if (last != null && range[0] < last[1]) {
                last[1] = Math.max(last[1], range[1]);
            } else {
                united.add(range);
            }
        }
        return united;
    }

    /** The slot that has {@code key}, or else the free slot for it. */
    private int slot(long key) {
        long mixed = key * 0x9E3779B97F4A7C15L;
        int mask = keys.length - 1;
        int slot = (int) (mixed >>> 40) & mask;
        while (buckets[slot] != null && keys[slot] != key) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // Java has no other way to create an array of a generic type
    private static @Nullable List<SecretPattern>[] buckets(int size) {
        return new List[size];
    }
}
