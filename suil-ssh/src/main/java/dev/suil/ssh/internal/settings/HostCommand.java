package dev.suil.ssh.internal.settings;

import dev.suil.internal.support.text.Messages;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The script of {@code SuilRun.exec}, with its user and its streams.
 *
 * @param script in POSIX sh
 * @param user null for the same user as an apply
 * @param input its standard input; null for none
 * @param output the stream for its standard output; null for none
 * @param outputFolder the folder for its standard output; null for none
 * @param lines the receiver of its other lines; null for none
 */
public record HostCommand(
        String script,
        @Nullable String user,
        @Nullable InputStream input,
        @Nullable OutputStream output,
        @Nullable Path outputFolder,
        @Nullable BiConsumer<String, String> lines) {

    public HostCommand {
        Objects.requireNonNull(script, "script");
        if (user != null && (user.isBlank() || user.startsWith("-"))) {
            throw new IllegalArgumentException(Messages.text("SuilRun.invalidUser", user));
        }
    }
}
