package dev.suil.ssh.internal.nix;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.threads.CancelledException;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import dev.suil.ssh.internal.transport.Threads;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs Nix commands on this machine with the user's own settings. Their input, sockets and garbage collector roots are
 * kept in a private folder, which is removed on close. Thread-safe.
 */
public final class NixProgram implements AutoCloseable {

    private final BooleanSupplier stopped;
    private final ChildEnvironment children;
    private final Path folder;
    private final AtomicInteger files = new AtomicInteger();
    private boolean storeOpened;

    /** @param stopped whether to terminate all running programs */
    public NixProgram(BooleanSupplier stopped, ChildEnvironment children) {
        this.children = children;
        this.stopped = stopped;
        try {
            this.folder = Files.createTempDirectory("suil-nix-");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Thrown if a Nix command fails. The message contains its error output. */
    public static final class NixException extends Exception {
        private static final long serialVersionUID = 1L;

        NixException(String message) {
            super(message);
        }

        public String errors() {
            return String.valueOf(getMessage());
        }
    }

    /** Returns an unused path in the private folder. */
    Path file() {
        return folder.resolve(Integer.toString(files.incrementAndGet()));
    }

    /** Prepares a {@code nix} subcommand. */
    static ProcessBuilder nix(String... words) {
        ProcessBuilder nix = new ProcessBuilder("nix", "--extra-experimental-features", "nix-command flakes");
        nix.command().addAll(List.of(words));
        return nix;
    }

    String run(ProcessBuilder program) throws NixException {
        return run(program, line -> {});
    }

    /**
     * Runs a program and returns its output.
     *
     * @param progress receives each line of standard error
     * @throws CancelledException if the run was stopped
     */
    String run(ProcessBuilder program, Consumer<String> progress) throws NixException {
        openStore(program.environment());
        return execute(program, progress);
    }

    /** Nix creates its store at the first use, and fails if two processes do that at once. So one goes first. */
    private synchronized void openStore(Map<String, String> environment) {
        if (!storeOpened) {
            storeOpened = true;
            ProcessBuilder init = new ProcessBuilder("nix-store", "--init");
            init.environment().putAll(environment);
            try {
                execute(init, line -> {});
            } catch (NixException e) {
                // Another run was faster, or the command itself will give the reason.
            }
        }
    }

    private String execute(ProcessBuilder program, Consumer<String> progress) throws NixException {
        children.clean(program.environment());
        Path out = file();
        @Nullable Process process = null;
        try {
            process = start(program.redirectInput(new File("/dev/null")).redirectOutput(out.toFile()));
            BufferedReader lines = process.errorReader(StandardCharsets.UTF_8);
            Future<String> errors = background(() -> read(lines, progress));
            boolean ended = false;
            while (!ended) {
                ended = process.waitFor(100, TimeUnit.MILLISECONDS);
                checkStopped();
            }
            String printed = errors.get();
            if (process.exitValue() != 0) {
                // A warning can contain "error:" too, but not at the start of a line.
                int error = ("\n" + printed).indexOf("\nerror:");
                throw new NixException(children.withNote(
                        error >= 0
                                ? printed.substring(error).strip()
                                : Messages.text(
                                                "NixProgram.status",
                                                program.command().get(0),
                                                process.exitValue(),
                                                printed)
                                        .strip()));
            }
            return Files.readString(out);
        } catch (IOException | ExecutionException e) {
            throw new NixException(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancelledException();
        } finally {
            if (process != null) {
                process.destroy();
            }
        }
    }

    void checkStopped() {
        if (stopped.getAsBoolean()) {
            throw new CancelledException();
        }
    }

    private static Process start(ProcessBuilder program) throws NixException {
        try {
            return program.start();
        } catch (IOException e) {
            throw new NixException(
                    Messages.text("NixProgram.missing", program.command().get(0)));
        }
    }

    /** Keeps only the first MiB, because messages during a copy come from the host and may never end. */
    private static String read(BufferedReader lines, Consumer<String> progress) throws IOException {
        StringBuilder all = new StringBuilder();
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            String plain = line.replaceAll("\033\\[[0-9;]*[A-Za-z]", "");
            progress.accept(plain);
            if (all.length() < 1 << 20
                    && !plain.isBlank()
                    && !plain.matches("(building|copying path) '.*|  /nix/store/\\S+")) {
                all.append(plain).append('\n');
            }
        }
        return all.toString();
    }

    static <T> Future<T> background(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Threads.daemon("suil-nix", task);
        return task;
    }

    @Override
    public void close() {
        try (DirectoryStream<Path> all = Files.newDirectoryStream(folder)) {
            for (Path file : all) {
                Files.delete(file);
            }
            Files.delete(folder);
        } catch (IOException e) {
            // The folder is private and has no secrets.
        }
    }
}
