package dev.suil.ssh.internal.transport.openssh;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The private folder for the control sockets of a run's {@code ssh} masters, and the way to start a client for a socket.
 * A small process watches suil, so that no master in the folder outlives a suil that is killed. Thread-safe.
 */
final class ControlSockets implements AutoCloseable {

    private static final Duration ANSWER = Duration.ofSeconds(5);

    private final Map<String, String> environment;
    private final ChildEnvironment children;
    private @Nullable Path folder;
    private @Nullable Process cleanup;
    private int files;
    private boolean closed;

    ControlSockets(Map<String, String> environment, ChildEnvironment children) {
        this.environment = environment;
        this.children = children;
    }

    /** A new name in the folder, for a socket or a log. */
    synchronized Path newFile() throws IOException {
        if (closed) {
            throw new IOException(Messages.text("LocalConnection.connectionClosed"));
        } else if (folder == null) {
            Path made = MasterLogin.privateFolder(environment);
            cleanup = silent(shell(Bundled.script(ControlSockets.class, "cleanup.sh"), List.of(made.toString())));
            folder = made;
        }
        return folder.resolve(Integer.toString(files++));
    }

    /**
     * An ssh that uses the master of {@code socket}. It reads no configuration, because the master
     * has done that. If the master does not answer, ssh tries a connection of its own, which the ProxyCommand prevents.
     */
    ProcessBuilder client(Path socket, String... arguments) {
        List<String> words = new ArrayList<>(List.of("-F", "/dev/null", "-o", "ProxyCommand=false"));
        words.addAll(List.of("-S", socket.toString().replace("%", "%%")));
        words.addAll(List.of(arguments));
        return shell(Bundled.script(ControlSockets.class, "client.sh"), words);
    }

    /** Runs {@code script} in the environment of the run. */
    ProcessBuilder shell(String script, List<String> arguments) {
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", script, "suil");
        builder.command().addAll(arguments);
        builder.environment().putAll(environment);
        children.clean(builder.environment());
        return builder;
    }

    /** Gives the master of {@code socket} a command of {@code ssh -O}. Returns whether it has answered. */
    boolean control(Path socket, String command) {
        try {
            return succeeds(silent(client(socket, "-O", command, "suil")));
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether the master of {@code socket} gets a connection to the sshd of another host. */
    boolean forwards(Path socket, String host, int port) {
        try {
            Process client = silent(client(socket, "-W", "[" + host + "]:" + port, "suil"));
            try {
                return succeeds(client);
            } finally {
                client.destroy();
            }
        } catch (IOException e) {
            return false;
        }
    }

    private static Process silent(ProcessBuilder builder) throws IOException {
        return builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private static boolean succeeds(Process process) throws IOException {
        process.getOutputStream().close();
        return process.onExit()
                .thenApply(ended -> ended.exitValue() == 0)
                .completeOnTimeout(false, ANSWER.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /** Ends all masters in the folder, and deletes it. */
    @Override
    public synchronized void close() {
        closed = true;
        try {
            if (cleanup != null) {
                succeeds(cleanup);
            }
        } catch (IOException e) {
            // an unused master ends by itself, and the folder holds no secret
        }
    }
}
