package dev.suil.cli.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The hosts that the {@code nodes} script started, and actions on them. */
final class RealNodes {

    private static final Path SCRIPT = Path.of("../suil-testkit/nodes/nodes");
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Path state;
    private final Map<String, Host> hosts;

    private RealNodes(Path state, Map<String, Host> hosts) {
        this.state = state;
        this.hosts = hosts;
    }

    /**
     * A host.
     *
     * @param name its name in the {@code nodes} script and in the workspace
     * @param password the password of its user {@code admin}, who needs it for sudo
     * @param identityFile a private key that all its users accept
     * @param knownHosts a file with its host keys
     */
    record Host(String name, String address, String password, String identityFile, String knownHosts) {}

    /** The hosts. Skips the test if there are none. */
    static RealNodes orSkip(String... names) {
        String file = Objects.requireNonNullElse(System.getProperty("suil.nodes"), "");
        assumeTrue(!file.isEmpty(), "needs real hosts: -Dsuil.nodes=<hosts.json of suil-testkit/nodes/nodes>");
        try {
            Map<String, Host> hosts = new LinkedHashMap<>();
            for (JsonNode host : new ObjectMapper().readTree(Path.of(file).toFile())) {
                String name = host.path("name").asText();
                hosts.put(
                        name,
                        new Host(
                                name,
                                host.path("address").asText(),
                                host.path("password").asText(),
                                host.path("identityFile").asText(),
                                host.path("knownHosts").asText()));
            }
            for (String name : names) {
                assumeTrue(hosts.containsKey(name), "needs the host " + name + ", and there are " + hosts.keySet());
            }
            return new RealNodes(
                    Objects.requireNonNull(Path.of(file).toAbsolutePath().getParent()), hosts);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Host host(String name) {
        return Objects.requireNonNull(hosts.get(name), name);
    }

    /** The hosts whose names begin with {@code prefix}, in order. */
    List<Host> named(String prefix) {
        return hosts.values().stream()
                .filter(host -> host.name().startsWith(prefix))
                .toList();
    }

    /** Runs the {@code nodes} script, which must succeed, and returns its output. */
    String script(String... words) {
        return script(null, words);
    }

    private String script(@Nullable Path input, String... words) {
        List<String> command =
                new ArrayList<>(List.of(SCRIPT.toAbsolutePath().normalize().toString()));
        command.addAll(List.of(words));
        return run(command, input);
    }

    private String run(List<String> command, @Nullable Path input) {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("SUIL_NODES_STATE", state.toString());
        try {
            if (input != null) {
                builder.redirectInput(input.toFile());
            }
            Process process = builder.start();
            process.getOutputStream().close();
            String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor()).as("%s: %s", command, printed).isZero();
            return printed;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Runs a shell command as root on a host and returns its output. Does not use the network. */
    String shell(String host, String line) {
        return script("exec", host, "--", "sh", "-c", line).strip();
    }

    /** Runs a shell command on this machine, with {@code $NODE}, {@code $ADDRESS} and {@code $SSH_CONFIG}. */
    String outside(String host, String line) {
        List<String> command = List.of(
                "env",
                "NODE=" + host,
                "ADDRESS=" + host(host).address(),
                "SSH_CONFIG=" + state.resolve("ssh_config"),
                "sh",
                "-c",
                line);
        return run(command, null).strip();
    }

    /** Shuts a host down, boots it, and waits until its services have started. */
    void reboot(String host) {
        script("reboot", host);
    }

    /** Copies a file to a host. Only root can read it there. */
    void copy(String host, Path file, String target) {
        String unused = script(file, "exec", host, "--", "sh", "-c", "umask 077 && cat >'" + target + "'");
    }

    /** Unpacks the archive that bundles Java to {@code /opt/suil}, and puts {@code suil} on the search path. */
    void installSuil(String host) throws IOException {
        copy(host, built("suil-", "-linux-" + System.getProperty("os.arch") + ".tar.gz"), "/root/suil.tar.gz");
        shell(host, """
                mkdir /opt/suil && tar -C /opt/suil --strip-components=1 -xzf /root/suil.tar.gz &&
                ln -s /opt/suil/bin/suil /usr/local/bin/suil""");
    }

    /** Finds a file that {@code mvn package} built. */
    static Path built(String start, String end) throws IOException {
        try (Stream<Path> files = Files.list(Path.of("target"))) {
            List<Path> built = files.filter(
                            file -> file.getFileName().toString().startsWith(start)
                                    && file.getFileName().toString().endsWith(end))
                    .toList();
            assumeTrue(
                    !built.isEmpty(), "needs target/" + start + "VERSION" + end + ": run mvn package -Pruntime before");
            return built.get(0);
        }
    }

    /** Resets hosts to a clean disk. */
    void reset(String... names) {
        List<String> words = new ArrayList<>(List.of("reset"));
        words.addAll(List.of(names));
        script(words.toArray(String[]::new));
    }

    /** Makes sshd log every command that it starts, in addition to every login. */
    void logCommands(String host) {
        shell(host, "echo 'LogLevel VERBOSE' >/etc/ssh/sshd_config.d/verbose.conf && systemctl reload ssh");
    }

    /** The number of logins and commands that sshd has logged since the host's journal began. */
    Traffic traffic(String host) {
        return new Traffic(
                journalled(host, "sshd", "^Accepted [a-z-]* for "), journalled(host, "sshd", "^Starting session: "));
    }

    /** The network traffic, as counted by the server. */
    record Traffic(int logins, int sessions) {
        Traffic since(Traffic before) {
            return new Traffic(logins - before.logins, sessions - before.sessions);
        }
    }

    /** The number of times that the host's service manager reloaded a service. */
    int reloads(String host, String service) {
        return journalled(host, "systemd", "^Reloaded " + service + ".service");
    }

    private int journalled(String host, String identifier, String pattern) {
        String count = shell(
                host,
                "journalctl --sync; journalctl -q -o cat --no-pager -t " + identifier + " | grep -c '" + pattern
                        + "' || true");
        return Integer.parseInt(count);
    }

    /** Waits until the condition is true. Fails after two minutes. */
    static void await(String what, BooleanSupplier condition) {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("still waiting for %s", what).isLessThan(end);
            Thread.onSpinWait();
        }
    }
}
