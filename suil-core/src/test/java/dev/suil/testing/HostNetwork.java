package dev.suil.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A network of the {@code nodes} script that belongs to this JVM, so that several can run tests at once. */
public final class HostNetwork {

    private static final Path SCRIPT =
            Path.of("../suil-testkit/nodes/nodes").toAbsolutePath().normalize();
    private static final Path FOLDER = Path.of("/tmp/suil-nodes");
    private static final int FIRST = 91;
    private static final int LAST = 250;

    private static HostNetwork own;

    private final int number;
    private final FileChannel lock;

    private HostNetwork(int number, FileChannel lock) {
        this.number = number;
        this.lock = lock;
    }

    /** Takes a free network at the first call. It ends with the JVM. */
    public static synchronized HostNetwork own() {
        if (own == null) {
            own = claim();
            // A run that was killed leaves its hosts.
            own.down();
            Runtime.getRuntime().addShutdownHook(new Thread(own::release));
        }
        return own;
    }

    private static HostNetwork claim() {
        try {
            for (int number = FIRST; number <= LAST; number++) {
                Path file = Files.createDirectories(FOLDER).resolve("test" + number + ".lock");
                FileChannel lock = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                if (lock.tryLock() != null) {
                    return new HostNetwork(number, lock);
                }
                lock.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        throw new IllegalStateException("other test runs hold all locks in " + FOLDER + ": wait until one ends");
    }

    private void release() {
        try (lock) {
            down();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void down() {
        if (Files.exists(state().resolve("settings"))) {
            run(script(List.of("down")));
        }
    }

    /** Removes all hosts. The network and its package mirror stay. */
    void removeHosts() {
        String[] names = state().resolve("nodes").toFile().list();
        if (names != null && names.length > 0) {
            run(script(Stream.concat(Stream.of("down"), Stream.of(names)).toList()));
        }
    }

    /** The folder with {@code hosts.json} and {@code ssh_config}. */
    Path state() {
        return FOLDER.resolve("test" + number);
    }

    /** The variables that make the {@code nodes} script use this network. */
    public Map<String, String> environment() {
        return Map.of(
                "SUIL_NODES_STATE",
                state().toString(),
                "SUIL_NODES_TAG",
                "test" + number,
                "SUIL_NODES_NET",
                "198.18." + number,
                "SUIL_NODES_CACHE",
                System.getenv().getOrDefault("SUIL_NODES_CACHE", FOLDER + "/cache"));
    }

    ProcessBuilder script(List<String> words) {
        List<String> command = new ArrayList<>(List.of(SCRIPT.toString()));
        command.addAll(words);
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(environment());
        return builder;
    }

    /** Runs a command, which must succeed, and returns its output and errors. */
    public static String run(ProcessBuilder command) {
        try {
            Process process = command.redirectErrorStream(true).start();
            process.getOutputStream().close();
            String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor())
                    .as("%s: %s", command.command(), printed)
                    .isZero();
            return printed;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
