package dev.suil.ssh.internal.transport.openssh;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.Exec;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.FlushingStream;
import dev.suil.ssh.internal.transport.OutputUntilLoss;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A command that one {@code ssh} process runs through a master. ssh exits with 255 both for a command that does so and
 * for a lost connection, so its log decides. The master adds the variables of {@code SetEnv}.
 */
final class ClientExec implements Exec {

    private static final int NO_STATUS = 255;
    private static final Duration POLL = Duration.ofMillis(5);

    /** How long a command may take to exit after the end of its input or output. */
    private static final Duration EXIT = Duration.ofSeconds(1);

    private final String node;
    private final ControlSockets sockets;
    private final Path socket;
    private final Path logFile;
    private final Process process;

    private volatile boolean closedHere;

    ClientExec(Hop node, ControlSockets sockets, Path socket, String command) throws IOException {
        this.node = node.label();
        this.logFile = sockets.newFile();
        this.sockets = sockets;
        this.socket = socket;
        String agent = node.forwardsAgent() ? "-A" : "-a";
        this.process = sockets.client(socket, "-vv", "-E", logFile.toString(), "-T", agent, "--", "suil", command)
                .start();
    }

    /** Waits until the host has opened a session. Returns false if it refuses, or does not answer. */
    boolean opens(Duration limit) throws IOException {
        long since = System.nanoTime();
        boolean ended = false;
        while (!log().loggedIn()) {
            if (ended || System.nanoTime() - since > limit.toNanos()) {
                return false;
            }
            ended = endsWithin(POLL);
        }
        return true;
    }

    /** Why the host does not open a session; null unless it refused. */
    @Nullable
    String refusal() throws IOException {
        return log().find("(?:session request failed|refused session request): (.*)");
    }

    boolean isDone() {
        return !process.isAlive();
    }

    @Override
    public OutputStream stdin() {
        return new FlushingStream(process.getOutputStream());
    }

    @Override
    public InputStream stdout() {
        return new OutputUntilLoss(process.getInputStream(), node, this::isLost);
    }

    @Override
    public InputStream stderr() {
        return new OutputUntilLoss(process.getErrorStream(), node, this::isLost);
    }

    @Override
    public OptionalInt await(Duration limit) throws TransportException {
        try {
            if (!endsWithin(limit)) {
                return OptionalInt.empty();
            } else if (hasStatus()) {
                return OptionalInt.of(process.exitValue());
            }
        } catch (IOException e) {
            throw new TransportFailure(Kind.LOST, String.valueOf(e.getMessage()), "", e);
        }
        throw new TransportFailure(
                Kind.LOST,
                closedHere
                        ? Messages.text("MinaExec.commandCancelled", node)
                        : Messages.text("MinaExec.lostDuringCommand", node),
                closedHere ? "" : Messages.text("MinaExec.connectionLostHint"));
    }

    /**
     * Whether ssh has exited with the status of the command. A command that a signal has ended has none, and ssh exits with
     * 255. Only the master, which is still there, tells that from a lost connection.
     */
    private boolean hasStatus() throws IOException {
        return log().hasExitStatus()
                || (!closedHere && process.exitValue() == NO_STATUS && sockets.control(socket, "check"));
    }

    private SshLog log() throws IOException {
        return new SshLog(logFile);
    }

    private boolean endsWithin(Duration limit) throws InterruptedIOException {
        try {
            return process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(Messages.text("MinaExec.interrupted", node));
        }
    }

    /**
     * Ends the input, so that what was written last still arrives. If the command does not end by that, the master closes
     * its session. ssh cannot send it a signal.
     */
    @Override
    public void close() {
        closedHere = true;
        try {
            if (!isDone() && log().loggedIn()) {
                // closing would wait for a writer that is blocked
                CompletableFuture<Void> unused = CompletableFuture.runAsync(this::endInput);
                endsWithin(EXIT);
            }
        } catch (IOException e) {
            // the process is ended below
        }
        process.destroyForcibly();
    }

    private void endInput() {
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            // ssh has ended
        }
    }

    private boolean isLost() throws IOException {
        return endsWithin(EXIT) && !hasStatus();
    }
}
