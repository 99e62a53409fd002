package dev.suil.cli.process;

import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Map;

/**
 * The streams, environment and folder of a process. Commands use nothing else outside the workspace, so that suil also
 * runs inside another program.
 *
 * @param env the environment
 * @param directory the working directory, absolute
 * @param terminal whether {@code out} is a terminal
 * @param errTerminal whether {@code err} is a terminal
 * @param inTerminal whether {@code in} is a terminal
 */
public record ProcessContext(
        InputStream in,
        OutputStream out,
        OutputStream err,
        Map<String, String> env,
        Path directory,
        boolean terminal,
        boolean errTerminal,
        boolean inTerminal) {

    public ProcessContext {
        env = Map.copyOf(env);
    }

    /** A context in which {@code in} and {@code err} are not terminals. */
    public ProcessContext(
            InputStream in,
            OutputStream out,
            OutputStream err,
            Map<String, String> env,
            Path directory,
            boolean terminal) {
        this(in, out, err, env, directory, terminal, false, false);
    }

    /** The maximum width of text on standard output; {@code Integer.MAX_VALUE} for no limit. */
    public int width() {
        return width(terminal);
    }

    /** The maximum width of text on standard error; {@code Integer.MAX_VALUE} for no limit. */
    public int errWidth() {
        return width(errTerminal);
    }

    private int width(boolean isTerminal) {
        // GitHub reads commands from the lines of its log. Wrapping could break one, or create one.
        boolean limited = (isTerminal || env.containsKey("COLUMNS")) && !"true".equals(env.get("GITHUB_ACTIONS"));
        return limited ? Terminal.size(env).columns() : Integer.MAX_VALUE;
    }

    /** Returns a copy with a different working directory. */
    public ProcessContext in(Path otherDirectory) {
        return new ProcessContext(in, out, err, env, otherDirectory, terminal, errTerminal, inTerminal);
    }
}
