package dev.suil.internal.types.write;

import dev.suil.resource.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** An archive in the POSIX ustar format. Every {@code tar} can unpack it if its names are short. */
public final class Tar {

    private static final int BLOCK = 512;
    private static final int LONGEST_NAME = 99;
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._+=@,-]{0,98}");

    private static final Bytes NOTHING = Bytes.of("");

    private final List<Entry> entries = new ArrayList<>();
    private long length = 2 * BLOCK;

    private record Entry(char type, String name, Bytes content, String target) {}

    /** True if a file can have this name: a header has room for 100 bytes, and some names are special for tar. */
    static boolean isName(String name) {
        return PLAIN.matcher(name).matches();
    }

    /** Whether a header has room for this path or target. */
    public static boolean fits(String path) {
        return path.getBytes(StandardCharsets.UTF_8).length <= LONGEST_NAME;
    }

    /** Adds a file that only root can read. */
    public void addFile(String name, Bytes content) {
        add(new Entry('0', name, content, ""));
    }

    public void addLink(String name, String target) {
        add(new Entry('2', name, NOTHING, target));
    }

    /** A name or target that does not fit comes before its entry, as GNU tar writes it. BusyBox reads that too. */
    private void add(Entry entry) {
        if (!fits(entry.target())) {
            add(new Entry('K', "long", Bytes.of(entry.target() + "\0"), ""));
        }
        if (!fits(entry.name())) {
            add(new Entry('L', "long", Bytes.of(entry.name() + "\0"), ""));
        }
        entries.add(entry);
        length += BLOCK + entry.content().length() + padding(entry);
    }

    private static int padding(Entry entry) {
        return (int) (-entry.content().length() & (BLOCK - 1));
    }

    /** @param padding the zeros that fill the last block of the entry before it */
    private static Bytes header(Entry entry, int padding) {
        byte[] header = new byte[BLOCK];
        put(header, 0, entry.name());
        put(header, 100, entry.type() == '2' ? "0000777" : "0000600");
        put(header, 108, "0000000");
        put(header, 116, "0000000");
        long size = entry.content().length();
        if (size < 1L << 33) {
            put(header, 124, octal(size, 11));
        } else {
            ByteBuffer.wrap(header).put(124, (byte) 0x80).putLong(128, size);
        }
        put(header, 136, "00000000000");
        // The checksum is calculated with spaces in its own field.
        Arrays.fill(header, 148, 156, (byte) ' ');
        header[156] = (byte) entry.type();
        put(header, 157, entry.target());
        put(header, 257, "ustar");
        put(header, 263, "00");
        int sum = 0;
        for (byte b : header) {
            sum += b & 0xff;
        }
        put(header, 148, octal(sum, 6));
        header[154] = 0;
        byte[] padded = new byte[padding + BLOCK];
        System.arraycopy(header, 0, padded, padding, BLOCK);
        return Bytes.of(padded);
    }

    /** The header and the content of each entry, and the two empty blocks that must be at the end. */
    private List<Bytes> parts() {
        return new AbstractList<>() {
            @Override
            public Bytes get(int index) {
                int number = index / 2;
                if (index % 2 == 1) {
                    return entries.get(number).content();
                }
                int padding = number == 0 ? 0 : padding(entries.get(number - 1));
                return number < entries.size()
                        ? header(entries.get(number), padding)
                        : Bytes.of(new byte[padding + 2 * BLOCK]);
            }

            @Override
            public int size() {
                return 2 * entries.size() + 1;
            }
        };
    }

    /** The archive in memory. It holds no copy of the files. */
    public Bytes content() {
        return Bytes.joining(parts());
    }

    /** An archive of any size, which is put together while it is read. {@code tar} must give the same one each time. */
    public static Bytes stream(Supplier<Tar> tar) {
        return Bytes.streaming(() -> tar.get().length, () -> tar.get().parts().iterator());
    }

    private static String octal(long number, int digits) {
        String text = Long.toOctalString(number);
        return "0".repeat(digits - text.length()) + text;
    }

    private static void put(byte[] header, int offset, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        System.arraycopy(bytes, 0, header, offset, Math.min(bytes.length, LONGEST_NAME));
    }
}
