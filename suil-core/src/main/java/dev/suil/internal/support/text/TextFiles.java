package dev.suil.internal.support.text;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads the text files that users write for suil: UTF-8, with or without a byte order mark, with any line ends. Files
 * that go to a host keep their bytes, and are not read here.
 */
public final class TextFiles {

    public static final String BYTE_ORDER_MARK = "\uFEFF";

    private TextFiles() {}

    /** Thrown if a file is not UTF-8. The message names the place, the cause and the remedy, but not the file. */
    public static final class NotUtf8Exception extends IOException {
        private static final long serialVersionUID = 1L;

        public final int line;
        public final int column;
        private final int invalid;

        private NotUtf8Exception(String before, byte invalid) {
            this.line = 1 + (int) before.chars().filter(c -> c == '\n').count();
            this.column = 1 + before.codePointCount(before.lastIndexOf('\n') + 1, before.length());
            this.invalid = Byte.toUnsignedInt(invalid);
        }

        /** The message without the place and the remedy. */
        public String reason() {
            return Messages.text("TextFiles.invalidByte", "%02X".formatted(invalid));
        }

        @Override
        public String getMessage() {
            return Messages.text("TextFiles.notUtf8", line, column, reason());
        }
    }

    /**
     * The text of {@code file}, without a byte order mark and with LF as its line end.
     *
     * @throws NotUtf8Exception if the file has another encoding
     */
    public static String read(Path file) throws IOException {
        return decode(Files.readAllBytes(file));
    }

    /** Reads a file of another program, such as known_hosts, whose comments can have any bytes. */
    public static String readKeepingBytes(Path file) throws IOException {
        return withoutMark(Utf8.keepingBytes(Files.readAllBytes(file)));
    }

    /** Like {@link #read}, for the content of a file. */
    public static String decode(byte[] bytes) throws NotUtf8Exception {
        return plain(exact(bytes));
    }

    /** Like {@link #decode}, but keeps the byte order mark and the line ends. A zero byte is not text. */
    public static String exact(byte[] bytes) throws NotUtf8Exception {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        String text = Utf8.validStart(in);
        int zero = text.indexOf(0);
        if (zero >= 0) {
            throw new NotUtf8Exception(plain(text.substring(0, zero)), (byte) 0);
        } else if (in.hasRemaining()) {
            throw new NotUtf8Exception(plain(text), in.get());
        }
        return text;
    }

    /** Returns {@code text} without a byte order mark and with LF as its line end. */
    public static String plain(String text) {
        return withoutMark(text).replace("\r\n", "\n").replace('\r', '\n');
    }

    public static String withoutMark(String text) {
        return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    }
}
