package dev.suil.cli.process;

import dev.suil.ssh.internal.transport.ChildEnvironment;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The user's pager: {@code $SUIL_PAGER}, else {@code $PAGER}, else {@code less}. */
public final class Pager {

    private final String command;
    private final Map<String, String> env;

    private Pager(String command, Map<String, String> env) {
        this.command = command;
        this.env = env;
    }

    /**
     * The pager in {@code settings}. Empty if it is {@code cat} or blank, if the terminal does not support it, or if no
     * pager is set and {@code less} is not installed.
     */
    public static Optional<Pager> of(Settings settings, Map<String, String> env) {
        Optional<String> named = Stream.of(settings.raw("SUIL_PAGER"), settings.raw("PAGER"))
                .flatMap(Optional::stream)
                .findFirst();
        String command = named.orElseGet(() -> isInstalled("less", env) ? "less" : "");
        return command.isBlank() || command.equals("cat") || !settings.paints()
                ? Optional.empty()
                : Optional.of(new Pager(command, env));
    }

    private static boolean isInstalled(String program, Map<String, String> env) {
        return Stream.of(env.getOrDefault("PATH", "").split(File.pathSeparator))
                .filter(folder -> folder.startsWith("/"))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }

    /**
     * Shows {@code text} until the user quits the pager. Meanwhile, Ctrl-C does not stop suil: only the pager handles
     * it.
     *
     * @return false if the pager does not exist
     */
    public boolean show(String text, ChildEnvironment children) {
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", command)
                .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().clear();
        builder.environment().putAll(env);
        builder.environment().putIfAbsent("LESS", "FRX"); // quit if the text fits, show colours, keep it on screen
        children.clean(builder.environment());
        return SignalHandling.calling(() -> {}, () -> run(builder, text));
    }

    private static boolean run(ProcessBuilder builder, String text) {
        try {
            Process process = builder.start();
            try (OutputStream in = process.getOutputStream()) {
                in.write(text.getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                // the user may quit the pager before the end
            }
            int exit = process.waitFor();
            return exit != 127 && exit != 126;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }
}
