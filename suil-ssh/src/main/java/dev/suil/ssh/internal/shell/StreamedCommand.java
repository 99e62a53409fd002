package dev.suil.ssh.internal.shell;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Sh;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Runs one command with {@code exec.sh}, with input and output of any length. It uses up its channel. */
public final class StreamedCommand {
    /** Added to the time limit, for a host that cannot enforce it. */
    private static final Duration GRACE = Duration.ofSeconds(30);

    private static final int PIECE = 1 << 20;
    private static final int LONG_SCRIPT = 96 * 1024;

    private final RootShell shell;
    private final Mark mark = Mark.random();
    private final @Nullable InputStream input;

    /** Completes with an empty string when all input is read, or with the reason why it broke off. */
    private final CompletableFuture<String> inputEnd = new CompletableFuture<>();

    private final CompletableFuture<Boolean> errorsEnd = new CompletableFuture<>();
    private @Nullable String lastLine;
    private boolean feeding;

    /** @param input null for none */
    public StreamedCommand(ApplyChannel channel, @Nullable InputStream input) {
        this.shell = channel.shell();
        this.input = input;
    }

    /**
     * Runs the command, and returns its exit status or {@link Outcome#TIMED_OUT}.
     *
     * @param errors gets standard error on another thread; null to send it to {@code out} too
     * @throws IOException if the input broke off, or {@code out} cannot be written
     */
    public int run(
            String script, @Nullable String user, Duration limit, OutputStream out, @Nullable OutputStream errors)
            throws TransportException, IOException {
        if (errors != null) {
            shell.divertErrors(
                    new MarkedOutput(mark, errors, this::toldInErrors)::add, () -> errorsEnd.complete(false));
        }
        MarkedOutput output = new MarkedOutput(mark, out, this::told);
        long seconds = Math.max(1, limit.toSeconds());
        try (Deadline deadline = new Deadline(limit.plus(GRACE), shell::close)) {
            try {
                shell.send(Bundled.text(StreamedCommand.class, "exec.sh") + "frame_mark=" + mark.text() + " op_limit="
                        + seconds + " errors=" + (errors == null ? 1 : 4) + " "
                        + call(script, user == null ? "" : user));
                int status = status(output);
                if (errors != null) {
                    errorsEnd.join();
                }
                refuseBrokenInput();
                return status >= 124 && deadline.elapsed().toSeconds() >= seconds ? Outcome.TIMED_OUT : status;
            } catch (TransportException e) {
                refuseBrokenInput();
                if (deadline.passed()) {
                    return Outcome.TIMED_OUT;
                }
                throw e;
            }
        }
    }

    private String call(String script, String user) {
        String whole = "umask 022\n" + script;
        if (input != null) {
            String start = "set -- " + Sh.words(List.of(mark.text(), whole, user)) + "\n"
                    + Bundled.text(StreamedCommand.class, "exec-start.sh");
            return "op_user= op_script=" + Sh.quote(start) + "\nrun_command with_input\n";
        }
        boolean isLong = whole.getBytes(StandardCharsets.UTF_8).length > LONG_SCRIPT;
        return "op_user=" + Sh.quote(user) + " op_script=" + Sh.quote(whole) + "\nrun_command "
                + (isLong ? "from_input\n" : "without_input\n");
    }

    private int status(MarkedOutput output) throws TransportException, IOException {
        byte[] buffer = new byte[1 << 16];
        while (lastLine == null) {
            int length = read(buffer);
            try {
                output.add(buffer, length);
            } catch (IOException e) {
                throw new IOException(Messages.text("StreamedCommand.cannotWrite", e.getMessage()), e);
            }
        }
        if (lastLine.equals("unable")) {
            throw new IOException(Messages.text("StreamedCommand.unable"));
        } else if (!lastLine.matches("ended [0-9]{1,3}")) {
            throw RootShell.lost(new BadAnswerException(Messages.text("ApplyChannel.invalidStatus", lastLine)));
        }
        return Integer.parseInt(lastLine.substring("ended ".length()));
    }

    private int read(byte[] buffer) throws TransportException {
        try {
            int length = shell.out().read(buffer);
            if (length < 0) {
                throw shell.ended();
            }
            return length;
        } catch (IOException e) {
            throw shell.broken(e);
        }
    }

    private void told(String line) {
        InputStream source = input;
        if (source != null && !feeding && line.matches("session [0-9]+")) {
            feeding = true;
            // Reading, sending and closing the input can each block for ever.
            Threads.daemon("suil-input", () -> feed(line.substring("session ".length()), source));
        } else if (!line.equals("begin")) {
            lastLine = line;
        }
    }

    private void toldInErrors(String line) {
        if (line.equals("ended")) {
            errorsEnd.complete(true);
        }
    }

    private void feed(String session, InputStream source) {
        byte[] piece = new byte[PIECE];
        try {
            shell.send(session + "\n");
            for (int length = fill(piece, source); length > 0; length = fill(piece, source)) {
                shell.send(length + "\n");
                shell.in().write(piece, 0, length);
            }
            if (inputEnd.complete("")) {
                shell.send("end\n");
            }
        } catch (TransportException | IOException e) {
            // The command has ended, or the connection is lost. The thread that reads the output reports it.
        }
    }

    /** Takes all that is ready, because each piece starts processes on the host. Returns -1 if nothing more comes. */
    private int fill(byte[] piece, InputStream source) {
        try {
            int length = source.read(piece);
            for (int more = length; more > 0; length += more) {
                more = source.readNBytes(piece, length, Math.min(ready(source), PIECE - length));
            }
            return length;
        } catch (IOException | RuntimeException e) {
            breakInput(String.valueOf(e.getMessage()));
            return -1;
        }
    }

    private static int ready(InputStream source) {
        try {
            return source.available();
        } catch (IOException e) {
            return 0; // the stream of a named pipe cannot tell
        }
    }

    /** Makes the host kill the command if a part of its input is still to come. {@link #run} waits for that. Thread-safe. */
    public void breakInput(String why) {
        if (input != null && inputEnd.complete(Messages.text("StreamedCommand.brokenInput", why))) {
            Threads.daemon("suil-input", () -> {
                try {
                    shell.endInput();
                } catch (TransportException e) {
                    shell.close();
                }
            });
        }
    }

    private void refuseBrokenInput() throws IOException {
        String why = inputEnd.getNow("");
        if (!why.isEmpty()) {
            throw new IOException(why);
        }
    }
}
