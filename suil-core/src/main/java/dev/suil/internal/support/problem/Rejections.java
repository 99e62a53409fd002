package dev.suil.internal.support.problem;

import dev.suil.SuilException;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Errors about a call of the API, as opposed to errors at a place in the data. */
public final class Rejections {

    private Rejections() {}

    /** An argument is invalid, or names something that does not exist. */
    public static SuilException usage(String message, @Nullable String hint) {
        return of(ProblemCode.COMMAND_USAGE, message, hint);
    }

    /** The arguments are valid, but the files do not allow the call. */
    public static SuilException failed(String message, @Nullable String hint) {
        return of(ProblemCode.COMMAND_FAILED, message, hint);
    }

    public static SuilException of(ProblemCode code, String message, @Nullable String hint) {
        return new SuilException(List.of(Problem.of(code, null, message).withHint(hint)));
    }

    /** Refuses a path in a workspace that has only layers. Its root is in Java's own image. */
    public static void requireFiles(Path path) {
        if (path.getFileSystem().provider().getScheme().equals("jrt")) {
            throw usage(Messages.text("Rejections.onlyLayers"), Messages.text("Rejections.onlyLayersHint"));
        }
    }

    /** Returns the absolute path of {@code folder}. Without this check, a mistyped path looks like an empty workspace. */
    public static Path requireFolder(Path folder) {
        requireFiles(folder);
        if (!Files.isDirectory(folder)) {
            throw usage(Messages.text("Rejections.noSuchFolder", folder), null);
        }
        return folder.toAbsolutePath().normalize();
    }
}
