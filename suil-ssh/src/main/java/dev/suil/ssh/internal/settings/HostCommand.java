package dev.suil.ssh.internal.settings;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.SuilRun;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A command for {@link SuilRun#exec(HostCommand, RunListener)}. Its input and output can have any length. suil closes
 * none of the streams. Start with {@link #of}; the other methods return a modified copy.
 *
 * <pre>{@code
 * HostCommand dump = HostCommand.of("pg_dump shop").as("postgres").withOutputFolder(Path.of("dumps"));
 * }</pre>
 */
public final class HostCommand {
    private final String script;
    private @Nullable String user;
    private @Nullable InputStream input;
    private @Nullable OutputStream output;
    private @Nullable Path outputFolder;
    private @Nullable BiConsumer<String, String> lines;

    private HostCommand(String script) {
        this.script = Objects.requireNonNull(script, "script");
    }

    /** A script in POSIX sh, which runs with the privileges of an apply and has no input. */
    public static HostCommand of(String script) {
        return new HostCommand(script);
    }

    private HostCommand with(Consumer<HostCommand> change) {
        HostCommand copy = new HostCommand(script);
        copy.user = user;
        copy.input = input;
        copy.output = output;
        copy.outputFolder = outputFolder;
        copy.lines = lines;
        change.accept(copy);
        if (copy.output != null && copy.outputFolder != null) {
            throw new IllegalArgumentException(Messages.text("HostCommand.twoOutputs"));
        }
        return copy;
    }

    /** Runs as this user; null for the same user as an apply. */
    public HostCommand as(@Nullable String name) {
        if (name != null && (name.isBlank() || name.startsWith("-"))) {
            throw new IllegalArgumentException(Messages.text("SuilRun.invalidUser", name));
        }
        return with(copy -> copy.user = name);
    }

    /**
     * Gives every node this standard input; for several nodes, suil first copies it to a private temporary file. If the
     * stream throws, or the run is stopped before its end, the command is killed and never sees an end of input.
     */
    public HostCommand withInput(InputStream stream) {
        return with(copy -> copy.input = stream);
    }

    /** Writes standard output to this stream, byte for byte and not redacted. The run must have only one node. */
    public HostCommand withOutput(OutputStream stream) {
        return with(copy -> copy.output = stream);
    }

    /**
     * Writes each node's standard output to a private file with the node's name, byte for byte and not redacted. Until the
     * command has succeeded, the name ends with {@code .partial}.
     */
    public HostCommand withOutputFolder(Path folder) {
        return with(copy -> copy.outputFolder = folder);
    }

    /**
     * Passes on the output that goes to no stream or file, as it arrives and without secrets.
     *
     * @param receiver gets a node's name and one or more whole lines; one call at a time
     */
    public HostCommand withLines(BiConsumer<String, String> receiver) {
        return with(copy -> copy.lines = receiver);
    }

    /** The script. */
    public String script() {
        return script;
    }

    /** The user; null for the same user as an apply. */
    public @Nullable String user() {
        return user;
    }

    /** The standard input; null for none. */
    public @Nullable InputStream input() {
        return input;
    }

    /** The stream for standard output; null for none. */
    public @Nullable OutputStream output() {
        return output;
    }

    /** The folder for standard output; null for none. */
    public @Nullable Path outputFolder() {
        return outputFolder;
    }

    /** The receiver of lines; null for none. */
    public @Nullable BiConsumer<String, String> lines() {
        return lines;
    }
}
