package dev.suil.ssh.internal.shell;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.Connection;
import dev.suil.ssh.Exec;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.Threads;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A shell on a node, with the privileges that operations need. The script is sent only after the shell has printed a
 * random mark. This way, a password prompt never reads the script, and the output of login files is skipped.
 */
public final class RootShell implements AutoCloseable {

    /** How long a shell may take to start. It is long because sudo may have to ask a directory service. */
    private static final Duration START = Duration.ofSeconds(40);

    /** An exit status at or above this value means that a signal killed the shell, for example during a shutdown. */
    private static final int SIGNALLED = 128;

    private final Exec exec;
    private final InputStream out;
    private final StderrReader errors;

    private RootShell(Exec exec, InputStream out, StderrReader errors) {
        this.exec = exec;
        this.out = out;
        this.errors = errors;
    }

    /** How the shell reads its script. */
    public enum Input {
        /**
         * Reads the whole script first, up to the end of the stream. Nothing runs if the stream breaks before its end.
         */
        WHOLE,
        /** Reads one command at a time. Each command runs as soon as it is complete. */
        STREAM
    }

    /**
     * Starts a shell and waits until it is ready.
     *
     * @throws TransportException if sudo refuses, or the connection is lost
     */
    public static RootShell open(Connection connection, Elevation elevation, Input input) throws TransportException {
        return open(connection, elevation, input, START);
    }

    static RootShell open(Connection connection, Elevation elevation, Input input, Duration limit)
            throws TransportException {
        return open(connection, elevation, input, limit, false);
    }

    private static RootShell open(
            Connection connection, Elevation elevation, Input input, Duration limit, boolean terminal)
            throws TransportException {
        Mark left = Mark.random();
        Mark right = Mark.random();
        Mark prompt = Mark.random();
        // The mark is sent in two halves, so that an echo of the command does not contain it.
        String ready = "printf \"%s%s\\n\" " + left.text() + " " + right.text() + "; ";
        String rest = input == Input.STREAM ? "exec /bin/sh -s" : "s=$(cat); eval \"$s\"";
        Exec exec = connection.exec(elevation.prefix(prompt, terminal) + "/bin/sh -c '" + ready + rest + "'");
        StderrReader errors = new StderrReader(
                exec.stderr(), Elevation.prompts(prompt), elevation.password(), exec.stdin(), exec::close);
        Threads.daemon("suil-stderr", errors);
        InputStream out = new BufferedInputStream(exec.stdout());
        boolean ok = false;
        try (Deadline deadline = new Deadline(limit, exec::close)) {
            @Nullable String instead = awaitMark(out, left.text() + right.text());
            if (instead != null && !terminal && elevation.wantsTerminal(errors.text())) {
                return open(connection, elevation, input, limit, true);
            } else if (errors.isEndless()) {
                throw lost(BadAnswerException.endless());
            } else if (instead != null) {
                throw Refusal.of(elevation, connection.user(), errors, instead, deadline.passed(), status(exec));
            }
            errors.stopListening();
            ok = true;
            return new RootShell(exec, out, errors);
        } finally {
            if (!ok) {
                exec.close();
            }
        }
    }

    /**
     * Skips the output up to the line with the mark. Returns null on success, or the last line if the mark does not
     * appear.
     */
    private static @Nullable String awaitMark(InputStream out, String mark) throws TransportException {
        StringBuilder recent = new StringBuilder();
        String last = "";
        int length = 0;
        try {
            for (int b = out.read(); b >= 0; b = out.read()) {
                if (++length > Frames.ANSWER) {
                    throw lost(BadAnswerException.endless());
                }
                if (b == '\n') {
                    if (recent.length() >= mark.length()
                            && recent.substring(recent.length() - mark.length()).equals(mark)) {
                        return null;
                    }
                    last = recent.isEmpty() ? last : recent.toString();
                    recent.setLength(0);
                } else if (b != '\r') {
                    recent.append((char) b);
                    if (recent.length() > 4 * mark.length()) {
                        recent.delete(0, 2 * mark.length());
                    }
                }
            }
        } catch (IOException e) {
            // The stream was closed locally or the connection is lost; the caller finds out which.
        }
        return recent.isEmpty() ? last : recent.toString();
    }

    /** The exit status; -1 if there is none, because the shell was closed locally or the connection is lost. */
    private static int status(Exec exec) {
        try {
            return exec.await(Duration.ofSeconds(2)).orElse(-1);
        } catch (TransportException e) {
            return -1;
        }
    }

    /** Whether sudo has asked for the password, and so has accepted it. */
    boolean neededPassword() {
        return errors.gavePassword();
    }

    /** The shell's standard output, starting after the mark. */
    public InputStream out() {
        return out;
    }

    /** The shell's standard input, for a program that the script has started. */
    public OutputStream in() {
        return exec.stdin();
    }

    /** Passes the rest of standard error to {@code sink}, without a limit, and calls {@code ended} at its end. */
    void divertErrors(Frames.Sink sink, Runnable ended) {
        errors.divert(sink, ended);
    }

    /** Sends a part of the script. Thread-safe. */
    public synchronized void send(String script) throws TransportException {
        try {
            OutputStream stdin = exec.stdin();
            stdin.write(script.getBytes(StandardCharsets.UTF_8));
            stdin.flush();
        } catch (IOException e) {
            throw broken(e);
        }
    }

    /** Closes the shell's standard input, which ends the script. */
    void endInput() throws TransportException {
        try {
            exec.stdin().close();
        } catch (IOException e) {
            throw broken(e);
        }
    }

    /** Creates the exception for an incomplete response: either the connection was lost or the shell exited. */
    public TransportException ended() {
        String output = errors.text();
        int status = status(exec);
        if (errors.isEndless()) {
            return lost(BadAnswerException.endless());
        } else if (status < 0 || status >= SIGNALLED) {
            return lost(new IOException(Messages.text("RootShell.shellEnded", Refusal.quoted(output))));
        }
        return new TransportFailure(
                Kind.LOST,
                Messages.text("RootShell.shellEndedEarly", status, Refusal.quoted(output)),
                Messages.text("RootShell.shellEndedHint"));
    }

    /** Creates the exception for a failed read from, or write to, the shell. */
    public TransportException broken(IOException cause) {
        return lost(errors.isEndless() ? BadAnswerException.endless() : cause);
    }

    /** Whether a shell did not start because its password is wrong or missing. */
    public static boolean lacksPassword(TransportException failure) {
        return failure.hint().equals(Refusal.GIVE_PASSWORD);
    }

    static TransportException lost(IOException cause) {
        if (cause instanceof BadAnswerException) {
            return new TransportFailure(
                    Kind.LOST,
                    Messages.text("RootShell.hostAnswered", cause.getMessage()),
                    Messages.text("RootShell.badAnswerHint"),
                    cause);
        }
        return new TransportFailure(
                Kind.LOST,
                Messages.text("RootShell.connectionLost"),
                Messages.text("RootShell.connectionLostHint"),
                cause);
    }

    @Override
    public void close() {
        exec.close();
    }
}
