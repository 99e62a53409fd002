package dev.suil.testkit.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.testing.OpenSshServer;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** A user's ssh configuration, with the servers, agents and shared connections that one test starts for it. */
final class SshSite {

    static final String USER = System.getProperty("user.name");

    private final Path folder;
    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private final StringBuilder hosts = new StringBuilder();

    SshSite(Path folder) {
        this.folder = folder;
    }

    /** Starts a server, which the configuration calls {@code name}. */
    OpenSshServer server(String name, String... options) throws IOException {
        OpenSshServer server = OpenSshServer.start(options);
        started.push(server);
        hosts.append("""
                Host %s
                  HostName 127.0.0.1
                  Port %d
                  UserKnownHostsFile %s
                  IdentityFile %s
                """.formatted(name, server.port(), server.knownHosts(), server.key()));
        configure("");
        return server;
    }

    /** Writes the configuration. These lines win over those of the servers. */
    Path configure(String lines) throws IOException {
        return Files.writeString(
                folder.resolve("config"), lines + "\n" + hosts + "Host *\n  IdentityAgent none\n  UpdateHostKeys no\n");
    }

    /** Settings that take everything from the configuration. */
    TestSettings to(String name) {
        return TestSettings.toNamed(name).config(folder.resolve("config")).agent();
    }

    /** Whether {@code ssh} logs in and runs a command. */
    boolean sshLogsIn(String name) throws Exception {
        return ssh("-o", "BatchMode=yes", name, "true").waitFor() == 0;
    }

    /** Opens a connection, which the configuration must give a {@code ControlPath}. */
    void share(String name) throws Exception {
        assertThat(ssh("-M", "-N", "-o", "ControlPersist=60", name).waitFor()).isZero();
        Path socket = folder.resolve("shared");
        started.push(() -> ssh("-S", socket.toString(), "-O", "exit", name).waitFor());
    }

    /** The line that {@link #share} needs. */
    String controlPath() {
        return "ControlPath " + folder.resolve("shared");
    }

    private Process ssh(String... arguments) throws IOException {
        List<String> command =
                new ArrayList<>(List.of("ssh", "-F", folder.resolve("config").toString()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    /** Starts an agent that may load any FIDO provider. Returns the line that selects it. */
    String agent() throws IOException {
        Path socket = folder.resolve("agent");
        Process agent = new ProcessBuilder("ssh-agent", "-D", "-P", "*", "-a", socket.toString())
                .redirectErrorStream(true)
                .start();
        started.push(agent::destroy);
        // the agent prints its socket when it is ready
        assertThat(agent.getInputStream().read()).isPositive();
        return "IdentityAgent " + socket;
    }

    /** Runs a program that must succeed, with the agent of this site. */
    void run(Object... words) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(List.of(words).stream().map(String::valueOf).toList()).redirectErrorStream(true);
        builder.environment().put("SSH_AUTH_SOCK", folder.resolve("agent").toString());
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    static void rejectKeys(OpenSshServer server) throws IOException {
        Files.writeString(server.folder().resolve("authorized_keys"), "");
    }

    void stop() throws Exception {
        while (!started.isEmpty()) {
            started.pop().close();
        }
    }
}
