package dev.suil.internal.support.text;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Turns bytes into text wherever invalid bytes matter. It never guesses an encoding. */
public final class Utf8 {

    /** {@link #keepingBytes} adds this to an invalid byte. The sum is a lone surrogate, which no valid text has. */
    public static final int STRAY = 0xDC00;

    private Utf8() {}

    /** The text; empty if the bytes are not UTF-8. */
    public static Optional<String> text(byte[] bytes) {
        return text(bytes, StandardCharsets.UTF_8);
    }

    /** For a template that names another encoding itself. */
    public static Optional<String> text(byte[] bytes, Charset charset) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        String text = decode(in, charset, false);
        return in.hasRemaining() ? Optional.empty() : Optional.of(text);
    }

    /** The text before the first invalid byte. {@code in} then stands at that byte. */
    static String validStart(ByteBuffer in) {
        return decode(in, StandardCharsets.UTF_8, false);
    }

    /** For names and files of other programs, which can have any bytes. Each invalid byte becomes a {@link #STRAY}. */
    public static String keepingBytes(byte[] bytes) {
        return decode(ByteBuffer.wrap(bytes), StandardCharsets.UTF_8, true);
    }

    public static boolean isStray(int codePoint) {
        return (codePoint & ~0xFF) == STRAY;
    }

    private static String decode(ByteBuffer in, Charset charset, boolean keepBytes) {
        CharsetDecoder decoder = charset.newDecoder();
        CharBuffer out = CharBuffer.allocate(in.remaining());
        while (decoder.decode(in, out, true).isError() && keepBytes) {
            out.put((char) (STRAY | Byte.toUnsignedInt(in.get())));
        }
        return out.flip().toString();
    }
}
