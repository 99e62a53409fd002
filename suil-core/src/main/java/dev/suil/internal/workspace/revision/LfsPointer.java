package dev.suil.internal.workspace.revision;

import dev.suil.data.Origin;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** The few lines that a checkout has in place of a file that Git LFS has not fetched. */
public final class LfsPointer {

    private static final String START = "version https://git-lfs.github.com/spec/v1";
    private static final String REST = "\\R(ext-.*\\R)*oid sha256:[0-9a-f]{64}\\Rsize [0-9]+\\s*";
    private static final int LONGEST = 1024;

    private LfsPointer() {}

    public static boolean matches(String text) {
        return text.length() <= LONGEST
                && text.startsWith(START)
                && text.substring(START.length()).matches(REST);
    }

    public static boolean matches(byte[] content) {
        return content.length <= LONGEST && matches(new String(content, StandardCharsets.ISO_8859_1));
    }

    /** Whether {@code path} is a pointer. A large file is not read. */
    public static boolean isAt(FileTree tree, String path) {
        try {
            return tree.isFile(path)
                    && tree.entry(path).size() <= LONGEST
                    && tree.content(path, LONGEST)
                            .filter(bytes -> matches(bytes.toArray()))
                            .isPresent();
        } catch (IOException | UncheckedIOException e) {
            return false; // reading the file reports it
        }
    }

    public static Problem problem(Origin file) {
        return Problem.of(ProblemCode.WORKSPACE_INCOMPLETE, file, Messages.text("LfsPointer.found"))
                .withHint(Messages.text("LfsPointer.hint"));
    }
}
