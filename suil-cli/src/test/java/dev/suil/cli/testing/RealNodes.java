package dev.suil.cli.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.testing.HostNetwork;
import dev.suil.testing.Hosts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The hosts that the test class declares, and actions on them. */
public final class RealNodes {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Hosts hosts = Hosts.current();

    private RealNodes() {}

    /**
     * A host.
     *
     * @param name its name in the {@code nodes} script and in the workspace
     * @param password the password of its user {@code admin}, who needs it for sudo
     * @param identityFile a private key that all its users accept
     * @param knownHosts a file with its host keys
     */
    public record Host(String name, String address, String password, String identityFile, String knownHosts) {}

    /** The hosts of the test class. Fails if it does not declare one of these. */
    public static RealNodes of(String... names) {
        Hosts.current().require(names);
        return new RealNodes();
    }

    private Map<String, Host> started() {
        try {
            Map<String, Host> started = new LinkedHashMap<>();
            for (JsonNode host :
                    new ObjectMapper().readTree(hosts.file("hosts.json").toFile())) {
                String name = host.path("name").asText();
                started.put(
                        name,
                        new Host(
                                name,
                                host.path("address").asText(),
                                host.path("password").asText(),
                                host.path("identityFile").asText(),
                                host.path("knownHosts").asText()));
            }
            return started;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Host host(String name) {
        hosts.require(name);
        return Objects.requireNonNull(started().get(name), name);
    }

    /** The hosts whose names begin with {@code prefix}, in order. */
    public List<Host> named(String prefix) {
        return started().values().stream()
                .filter(host -> host.name().startsWith(prefix))
                .toList();
    }

    /** Runs the {@code nodes} script, which must succeed, and returns its output. */
    public String script(String... words) {
        return HostNetwork.run(hosts.script(words));
    }

    /** Runs a shell command as root on a host and returns its output. Does not use the network. */
    public String shell(String host, String line) {
        return script("exec", host, "--", "sh", "-c", line).strip();
    }

    /** Runs a shell command on this machine, with {@code $NODE}, {@code $ADDRESS} and {@code $SSH_CONFIG}. */
    public String outside(String host, String line) {
        List<String> command = List.of(
                "env",
                "NODE=" + host,
                "ADDRESS=" + host(host).address(),
                "SSH_CONFIG=" + hosts.file("ssh_config"),
                "sh",
                "-c",
                line);
        return HostNetwork.run(hosts.script().command(command)).strip();
    }

    /** Shuts a host down, boots it, and waits until its services have started. */
    public void reboot(String host) {
        script("reboot", host);
    }

    /** Copies a file to a host. Only root can read it there. */
    public void copy(String host, Path file, String target) {
        HostNetwork.run(hosts.script("exec", host, "--", "sh", "-c", "umask 077 && cat >'" + target + "'")
                .redirectInput(file.toFile()));
    }

    /** Unpacks the archive that bundles Java to {@code /opt/suil}, and puts {@code suil} on the search path. */
    public void installSuil(String host) throws IOException {
        copy(host, built("suil-", "-linux-" + System.getProperty("os.arch") + ".tar.gz"), "/root/suil.tar.gz");
        shell(host, """
                mkdir /opt/suil && tar -C /opt/suil --strip-components=1 -xzf /root/suil.tar.gz &&
                ln -s /opt/suil/bin/suil /usr/local/bin/suil""");
    }

    /** Finds a file that {@code mvn package} built. */
    public static Path built(String start, String end) throws IOException {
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
    public void reset(String... names) {
        hosts.reset(names);
    }

    /** Resets hosts to a clean disk that has these packages, without those that they recommend. */
    public void resetWith(String packages, String... names) {
        hosts.resetWith(packages.isBlank() ? "" : "--no-install-recommends " + packages, names);
    }

    /** Makes sshd log every command that it starts, in addition to every login. */
    public void logCommands(String host) {
        shell(host, "echo 'LogLevel VERBOSE' >/etc/ssh/sshd_config.d/verbose.conf && systemctl reload ssh");
    }

    /** The number of logins and commands that sshd has logged since the host's journal began. */
    public Traffic traffic(String host) {
        return new Traffic(
                journalled(host, "sshd", "^Accepted [a-z-]* for "), journalled(host, "sshd", "^Starting session: "));
    }

    /** The network traffic, as counted by the server. */
    public record Traffic(int logins, int sessions) {
        public Traffic since(Traffic before) {
            return new Traffic(logins - before.logins, sessions - before.sessions);
        }
    }

    /** The number of times that the host's service manager reloaded a service. */
    public int reloads(String host, String service) {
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
    public static void await(String what, BooleanSupplier condition) {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("still waiting for %s", what).isLessThan(end);
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }
}
