package dev.suil.ssh.internal.settings;

import dev.suil.internal.support.text.Messages;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The script of {@code SuilRun.exec}, with its user and its streams. Immutable. */
public final class HostCommand {
    private String script;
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

    HostCommand running(String other) {
        return with(copy -> copy.script = Objects.requireNonNull(other, "script"));
    }

    /** Runs as this user; null for the same user as an apply. */
    public HostCommand as(@Nullable String name) {
        if (name != null && (name.isBlank() || name.startsWith("-"))) {
            throw new IllegalArgumentException(Messages.text("SuilRun.invalidUser", name));
        }
        return with(copy -> copy.user = name);
    }

    public HostCommand withInput(InputStream stream) {
        return with(copy -> copy.input = stream);
    }

    public HostCommand withOutput(OutputStream stream) {
        return with(copy -> copy.output = stream);
    }

    public HostCommand withOutputFolder(Path folder) {
        return with(copy -> copy.outputFolder = folder);
    }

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
