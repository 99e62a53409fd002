package dev.suil.ssh.internal.transport.mina;

import dev.suil.internal.support.text.TextFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads files with keys, which an editor on Windows may have saved. */
final class KeyFiles {

    private static final String MARK =
            new String(TextFiles.BYTE_ORDER_MARK.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);

    private KeyFiles() {}

    /** The text without a byte order mark. Latin-1 decodes any bytes, so no comment can hide the keys. */
    static String read(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        if (TextFiles.isUtf16(bytes)) {
            boolean littleEndian = bytes[0] == -1 || bytes[1] == 0;
            return TextFiles.withoutMark(
                    new String(bytes, littleEndian ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_16BE));
        }
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        return text.startsWith(MARK) ? text.substring(MARK.length()) : text;
    }
}
