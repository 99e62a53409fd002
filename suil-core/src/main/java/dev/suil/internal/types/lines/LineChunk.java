package dev.suil.internal.types.lines;

import dev.suil.internal.resolve.Lazy;
import dev.suil.resource.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A few neighbouring lines. The versions of a file share the chunks that an edit leaves alone, with their indexes. Thread-safe. */
final class LineChunk {

    /** The length of the substrings in {@link #filter}. */
    private static final int GRAM = 4;

    private static final int FILTER_BITS = 12;

    final List<String> lines;

    /** The lines with their endings. */
    final Bytes bytes;

    /** Whether the lines are UTF-8, without a line break, NUL or byte order mark in them. */
    final boolean plain;

    /** A Bloom filter of the bytes and their short substrings. */
    private final Lazy<BitSet> filter = new Lazy<>(this::index);

    private final Lazy<Map<String, List<String>>> byMark;

    LineChunk(List<String> lines, String end) {
        this.lines = List.copyOf(lines);
        this.bytes = Bytes.of((String.join(end, lines) + end).getBytes(StandardCharsets.ISO_8859_1));
        this.plain = isPlain(String.join(" ", lines).getBytes(StandardCharsets.ISO_8859_1));
        this.byMark = new Lazy<>(() -> this.lines.stream().collect(Collectors.groupingBy(AccessFiles::mark)));
    }

    private static boolean isPlain(byte[] content) {
        String text = new String(content, StandardCharsets.UTF_8);
        return "\r\n\0\uFEFF\uFFFD".chars().allMatch(odd -> text.indexOf(odd) < 0);
    }

    private BitSet index() {
        BitSet bits = new BitSet(256 + (1 << FILTER_BITS));
        int gram = 0;
        for (byte next : bytes.toArray()) {
            gram = (gram << 8) | (next & 0xff);
            bits.set(next & 0xff);
            bits.set(bit(gram));
        }
        return bits;
    }

    private static int bit(int gram) {
        return 256 + ((gram * 0x9E3779B9) >>> (Integer.SIZE - FILTER_BITS));
    }

    /** False only if no line contains {@code part}, in which each character is a byte. */
    boolean mayContain(String part) {
        BitSet bits = filter.get();
        int gram = 0;
        for (int at = 0; at < part.length(); at++) {
            gram = (gram << 8) | (part.charAt(at) & 0xff);
            if (!bits.get(at < GRAM - 1 ? gram & 0xff : bit(gram))) {
                return false;
            }
        }
        return true;
    }

    List<String> marked(String mark) {
        return byMark.get().getOrDefault(mark, List.of());
    }
}
