package dev.suil.internal.files;

import dev.suil.data.Origin;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** What a checkout has in place of a file whose Git filter has not run. */
public enum Placeholder {
    LFS_POINTER,
    GIT_CRYPT;

    private static final String START = "version https://git-lfs.github.com/spec/v1";
    private static final String REST = "\\R(ext-.*\\R)*oid sha256:[0-9a-f]{64}\\Rsize [0-9]+\\s*";
    private static final int LONGEST = 1024;

    public static Optional<Placeholder> of(String text) {
        if (text.startsWith("\0GITCRYPT\0")) {
            return Optional.of(GIT_CRYPT);
        }
        return text.length() <= LONGEST
                        && text.startsWith(START)
                        && text.substring(START.length()).matches(REST)
                ? Optional.of(LFS_POINTER)
                : Optional.empty();
    }

    public static Optional<Placeholder> of(byte[] content) {
        return of(new String(content, 0, Math.min(content.length, LONGEST + 1), StandardCharsets.ISO_8859_1));
    }

    /** Reads only the start of the file. */
    public static Optional<Placeholder> at(FileTree tree, String path) {
        // Most files are none, which their first byte shows.
        byte[] head = tree.known(path).map(Bytes::head).orElse(new byte[0]);
        if (head.length > 0 && head[0] != 0 && head[0] != START.charAt(0)) {
            return Optional.empty();
        }
        try (InputStream in = open(tree, path)) {
            Optional<Placeholder> found = of(in.readNBytes(LONGEST + 1));
            found.ifPresent(any -> tree.stamp(path)); // so that a refresh sees the real file
            return found;
        } catch (IOException e) {
            return Optional.empty(); // reading the file reports it
        }
    }

    private static InputStream open(FileTree tree, String path) throws IOException {
        Optional<Bytes> known = tree.known(path).filter(Bytes::isInMemory);
        if (known.isPresent()) {
            return known.get().open();
        }
        Optional<Path> file = tree.location(path).filter(any -> tree.isFile(path));
        return file.isPresent() ? Files.newInputStream(file.get()) : InputStream.nullInputStream();
    }

    public static boolean isMessage(String text) {
        return Stream.of(values()).anyMatch(one -> one.message().equals(text));
    }

    public String message() {
        return this == LFS_POINTER ? Messages.text("Placeholder.pointer") : Messages.text("Placeholder.locked");
    }

    public String hint() {
        return this == LFS_POINTER ? Messages.text("Placeholder.pointerHint") : Messages.text("Placeholder.lockedHint");
    }

    public Problem problem(Origin file) {
        return Problem.of(ProblemCode.WORKSPACE_INCOMPLETE, file, message()).withHint(hint());
    }
}
