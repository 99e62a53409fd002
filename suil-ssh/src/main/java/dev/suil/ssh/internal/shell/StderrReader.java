package dev.suil.ssh.internal.shell;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads a shell's standard error, keeps its tail, and answers sudo's password prompt once. A second prompt means that
 * the password was wrong.
 */
final class StderrReader implements Runnable {

    private static final int KEPT = 16 * 1024;
    private static final int LONGEST_PROMPT = 256;

    private final InputStream stream;
    private final Tail tail = new Tail(KEPT);
    private final Pattern prompt;
    private final @Nullable String password;
    private final OutputStream stdin;
    private final Runnable giveUp;
    private volatile boolean listening = true;
    private volatile boolean wrongPassword;
    private volatile boolean endless;
    private final CountDownLatch end = new CountDownLatch(1);
    private volatile boolean answered;
    private volatile Frames.@Nullable Sink diverted;
    private volatile Runnable ended = () -> {};

    /**
     * @param prompt matches the password prompt
     * @param giveUp ends the shell
     */
    StderrReader(InputStream stream, Pattern prompt, @Nullable String password, OutputStream stdin, Runnable giveUp) {
        this.stream = stream;
        this.prompt = prompt;
        this.password = password;
        this.stdin = stdin;
        this.giveUp = giveUp;
    }

    @Override
    public void run() {
        byte[] buffer = new byte[2048];
        StringBuilder recent = new StringBuilder();
        int length = 0;
        try {
            for (int n = stream.read(buffer); n >= 0; n = stream.read(buffer)) {
                Frames.Sink sink = diverted;
                if (sink != null) {
                    sink.add(buffer, n);
                    continue;
                }
                length += n;
                if (length > Frames.ANSWER) {
                    endless = true;
                    giveUp.run();
                    return;
                }
                tail.add(buffer, 0, n);
                if (listening && password != null) {
                    recent.append(new String(buffer, 0, n, StandardCharsets.ISO_8859_1));
                    answer(recent);
                }
            }
        } catch (IOException e) {
            // The connection is lost. The thread that reads standard output reports it.
        } finally {
            end.countDown();
            ended.run();
        }
    }

    private void answer(StringBuilder recent) throws IOException {
        Matcher asked = prompt.matcher(recent);
        int read = 0;
        while (asked.find()) {
            read = asked.end();
            if (answered) {
                wrongPassword = true;
                giveUp.run();
                return;
            }
            answered = true;
            stdin.write((password + "\n").getBytes(StandardCharsets.UTF_8));
            stdin.flush();
        }
        recent.delete(0, Math.max(read, recent.length() - LONGEST_PROMPT));
    }

    void divert(Frames.Sink sink, Runnable atEnd) {
        diverted = sink;
        ended = atEnd;
        if (end.getCount() == 0) {
            atEnd.run();
        }
    }

    /** Call this when the shell is ready: later output is never a prompt. */
    void stopListening() {
        listening = false;
    }

    /** Whether the shell was terminated for exceeding the output limit. */
    boolean isEndless() {
        return endless;
    }

    boolean gavePassword() {
        return answered;
    }

    boolean wrongPassword() {
        return wrongPassword;
    }

    /**
     * Returns the tail of standard error, without prompts. Waits briefly, because it may lag behind standard output.
     */
    String text() {
        try {
            boolean unused = end.await(2, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return prompt.matcher(tail.text()).replaceAll("").strip();
    }
}
