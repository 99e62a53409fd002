package dev.suil.internal.types.base;

import dev.suil.resource.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** An archive in the POSIX ustar format. It uses only what every {@code tar} can unpack: entries with short names. */
public final class Tar {

    private static final int BLOCK = 512;
    private static final int LONGEST_NAME = 99;
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._+=@,-]{0,98}");

    private final List<Bytes> parts = new ArrayList<>();

    /** The zeros that fill the last block. */
    private int padding;

    /** True if a file can have this name: a header has room for 100 bytes, and some names are special for tar. */
    static boolean isName(String name) {
        return PLAIN.matcher(name).matches();
    }

    /** Whether a header has room for this path or target. */
    public static boolean fits(String path) {
        return path.getBytes(StandardCharsets.UTF_8).length <= LONGEST_NAME;
    }

    /** Adds a file that only root can read. */
    public void add(String name, byte[] content) {
        addFile(name, Bytes.of(content));
    }

    public void addFile(String name, Bytes content) {
        header('0', name, "0600", content.size(), "");
        parts.add(content);
        padding = (BLOCK - content.size() % BLOCK) % BLOCK;
    }

    public void addLink(String name, String target) {
        header('2', name, "0777", 0, target);
    }

    private void header(char type, String name, String mode, int size, String target) {
        byte[] header = new byte[BLOCK];
        put(header, 0, name);
        put(header, 100, "000" + mode);
        put(header, 108, "0000000");
        put(header, 116, "0000000");
        put(header, 124, octal(size, 11));
        put(header, 136, "00000000000");
        // The checksum is calculated with spaces in its own field.
        Arrays.fill(header, 148, 156, (byte) ' ');
        header[156] = (byte) type;
        put(header, 157, target);
        put(header, 257, "ustar");
        put(header, 263, "00");
        int sum = 0;
        for (byte b : header) {
            sum += b & 0xff;
        }
        put(header, 148, octal(sum, 6));
        header[154] = 0;
        parts.add(Bytes.of(new byte[padding]));
        parts.add(Bytes.of(header));
        padding = 0;
    }

    /** The archive, with the two empty blocks that must be at its end. It holds no copy of the files. */
    public Bytes content() {
        return Bytes.joining(List.of(Bytes.joining(parts), Bytes.of(new byte[padding + 2 * BLOCK])));
    }

    public byte[] bytes() {
        return content().toArray();
    }

    private static String octal(int number, int digits) {
        String text = Integer.toOctalString(number);
        return "0".repeat(digits - text.length()) + text;
    }

    private static void put(byte[] header, int offset, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        System.arraycopy(bytes, 0, header, offset, bytes.length);
    }
}
