package dev.suil.internal.support.text;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads the text files that users write for suil: UTF-8, with or without a byte order mark, with any line ends. Files
 * that go to a host keep their bytes, and are not read here.
 */
public final class TextFiles {

    public static final String BYTE_ORDER_MARK = "\uFEFF";

    private TextFiles() {}

    /** Thrown if a file is not UTF-8. The message names the cause and the remedy, but not the file. */
    public static final class NotUtf8Exception extends IOException {
        private static final long serialVersionUID = 1L;

        NotUtf8Exception(String message) {
            super(message);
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

    /** Like {@link #read}, for the content of a file. */
    public static String decode(byte[] bytes) throws NotUtf8Exception {
        if (isUtf16(bytes)) {
            throw new NotUtf8Exception(Messages.text("SourceText.utf16Hint"));
        }
        try {
            return plain(StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString());
        } catch (CharacterCodingException e) {
            throw new NotUtf8Exception(Messages.text("TextFiles.notUtf8"));
        }
    }

    /** Returns {@code text} without a byte order mark and with LF as its line end. */
    public static String plain(String text) {
        return withoutMark(text).replace("\r\n", "\n").replace('\r', '\n');
    }

    public static String withoutMark(String text) {
        return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    }

    /** Whether the bytes start with the mark of UTF-16, or with two ASCII characters in that encoding. */
    public static boolean isUtf16(byte[] bytes) {
        if (bytes.length >= 2 && (bytes[0] == -1 && bytes[1] == -2 || bytes[0] == -2 && bytes[1] == -1)) {
            return true;
        }
        return bytes.length >= 4
                && (bytes[0] > 0 && bytes[1] == 0 && bytes[2] > 0 && bytes[3] == 0
                        || bytes[0] == 0 && bytes[1] > 0 && bytes[2] == 0 && bytes[3] > 0);
    }
}
