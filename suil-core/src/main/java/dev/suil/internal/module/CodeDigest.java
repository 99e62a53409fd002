package dev.suil.internal.module;

import dev.suil.resource.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A SHA-256 digest of the names and contents of files. */
public final class CodeDigest {

    private final MessageDigest digest;

    public CodeDigest() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform has SHA-256", e);
        }
    }

    /** Returns {@code sha256:} followed by the digest of the given module files. {@code paths} must be sorted. */
    public static String of(ModuleFolder module, List<String> paths) throws IOException {
        return "sha256:" + new CodeDigest().files(module, paths).hex();
    }

    public CodeDigest files(ModuleFolder module, List<String> paths) throws IOException {
        for (String path : paths) {
            text(path);
            Optional<Bytes> content = module.content(path);
            if (content.isPresent()) {
                Bytes bytes = content.get();
                // a file that stays on the disk is digested only once
                digest.update(
                        bytes.isInMemory() ? bytes.toArray() : HexFormat.of().parseHex(bytes.sha256()));
                // add the length after the content: otherwise the end of one file could look like the start of the next
                digest.update(ByteBuffer.allocate(Long.BYTES).putLong(0, bytes.length()));
            } else {
                text(Objects.requireNonNullElse(module.files().entry(path).link(), ""));
            }
        }
        return this;
    }

    public CodeDigest text(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, bytes.length));
        digest.update(bytes);
        return this;
    }

    public String hex() {
        return HexFormat.of().formatHex(digest.digest());
    }
}
