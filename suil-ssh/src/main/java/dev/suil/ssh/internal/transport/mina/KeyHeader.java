package dev.suil.ssh.internal.transport.mina;

import dev.suil.internal.support.text.TextFiles;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a key file shows without its passphrase.
 *
 * @param type such as {@code ssh-ed25519}; empty for PEM
 * @param publicKey in Base64; empty for PEM
 */
record KeyHeader(Path file, boolean isPrivate, boolean encrypted, String type, String publicKey) {

    private static final String BEGIN = "-----BEGIN OPENSSH PRIVATE KEY-----";
    private static final int MAGIC = "openssh-key-v1".length() + 1;

    /** Empty if the file cannot be read, or holds no key. */
    static Optional<KeyHeader> of(Path file) {
        try {
            return Files.isRegularFile(file)
                    ? parse(file, TextFiles.readKeepingBytes(file).strip())
                    : Optional.empty();
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException | BufferUnderflowException e) {
            return Optional.empty();
        }
    }

    private static Optional<KeyHeader> parse(Path file, String text) {
        int begin = text.indexOf(BEGIN);
        if (begin >= 0) {
            String body = text.substring(begin + BEGIN.length(), text.indexOf("-----END", begin));
            ByteBuffer data =
                    ByteBuffer.wrap(Base64.getMimeDecoder().decode(body)).position(MAGIC);
            boolean encrypted = !text(field(data)).equals("none");
            // skips the key derivation, its options and the number of keys
            field(data);
            field(data);
            data.getInt();
            ByteBuffer key = field(data);
            String type = text(field(key.duplicate()));
            return Optional.of(new KeyHeader(
                    file, true, encrypted, type, text(Base64.getEncoder().encode(key))));
        } else if (text.contains("PRIVATE KEY-----")) {
            boolean encrypted = text.contains("BEGIN ENCRYPTED") || text.contains("Proc-Type: 4,ENCRYPTED");
            return Optional.of(new KeyHeader(file, true, encrypted, "", ""));
        }
        String[] words = text.split("\\s+", 3);
        return words.length > 1 && words[1].startsWith("AAAA")
                ? Optional.of(new KeyHeader(file, false, false, words[0], words[1]))
                : Optional.empty();
    }

    /** The headers that can show this file's public key: its own, and that of the {@code .pub} file next to it. */
    static Stream<KeyHeader> withPublicKey(Path file) {
        return Stream.of(file, Path.of(file + ".pub"))
                .flatMap(each -> of(each).stream())
                .filter(header -> !header.publicKey.isEmpty());
    }

    /** Whether the built-in client can sign with a key file of this type. */
    boolean isSupported() {
        return type.isEmpty() || type.equals("ssh-ed25519") || type.equals("ssh-rsa") || type.startsWith("ecdsa-");
    }

    private static ByteBuffer field(ByteBuffer data) {
        int length = data.getInt();
        ByteBuffer field = data.slice(data.position(), length);
        data.position(data.position() + length);
        return field;
    }

    private static String text(ByteBuffer data) {
        return StandardCharsets.ISO_8859_1.decode(data).toString();
    }
}
