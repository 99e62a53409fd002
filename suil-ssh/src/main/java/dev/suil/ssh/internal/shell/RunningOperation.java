package dev.suil.ssh.internal.shell;

import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Bytes;
import dev.suil.ssh.TransportException;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Follows one operation of an {@link ApplyChannel} until it ends, and sends its input if that is large.
 *
 * @param kept how many bytes to keep from the end of its output
 * @param lost called if the connection is lost
 */
record RunningOperation(RootShell shell, Mark mark, Request request, int kept, Runnable lost) {

    /** The grace period added to an operation's timeout, for nodes that cannot enforce the timeout themselves. */
    private static final Duration GRACE = Duration.ofSeconds(30);

    private static final Duration DELAY = Duration.ofSeconds(2);

    Outcome await(IntConsumer started, Transfer.Progress progress) throws TransportException {
        Bytes streamed = request.streamed();
        if (streamed == null) {
            return outcome(started, null);
        }
        try (Transfer transfer = new Transfer(streamed, mark, progress)) {
            Outcome outcome = outcome(started, transfer);
            String failure = transfer.failure();
            if (failure == null) {
                return outcome;
            }
            // A file of the workspace has changed. In a shortcut, its own operation reports that.
            int finished = outcome.progress() == null ? 0 : outcome.progress().finished();
            return new Outcome(
                    outcome.number(), 1, failure, outcome.took(), ofShortcut(finished, Outcome.Rest.DECLINED));
        }
    }

    private Outcome outcome(IntConsumer started, @Nullable Transfer transfer) throws TransportException {
        String number = Integer.toString(request.number());
        Tail output = new Tail(kept);
        Duration limit = request.timeout();
        long start = System.nanoTime();
        try (Deadline deadline = new Deadline(limit.plus(GRACE), shell::close)) {
            while (true) {
                String[] words;
                try {
                    words = frame(output).split(" ");
                    if (transfer != null && words[0].matches("more|enough")) {
                        deadline.restart();
                        transfer.answer(words[0].equals("more"), shell.in(), deadline::restart);
                        continue;
                    }
                } catch (TransportException | IOException e) {
                    lost.run();
                    if (deadline.passed()) {
                        return new Outcome(
                                request.number(),
                                Outcome.TIMED_OUT,
                                output.text(),
                                since(start),
                                ofShortcut(0, Outcome.Rest.UNKNOWN));
                    }
                    throw e instanceof IOException cause ? shell.broken(cause) : (TransportException) e;
                }
                switch (words.length < 2 || !words[1].equals(number) ? "" : words[0]) {
                    case "started" -> {
                        start = System.nanoTime();
                        deadline.restart();
                        output = new Tail(kept);
                        started.accept(request.number());
                    }
                    case "skipped" -> {
                        return new Outcome(request.number(), Outcome.SKIPPED, "", Duration.ZERO);
                    }
                    case "ended" -> {
                        int status = status(words);
                        boolean late = status >= 124
                                && deadline.elapsed().plus(delay(limit)).compareTo(limit) >= 0;
                        return new Outcome(
                                request.number(),
                                late ? Outcome.TIMED_OUT : status,
                                output.text(),
                                since(start),
                                progress(words));
                    }
                    default -> throw invalid(words);
                }
            }
        }
    }

    private String frame(Tail between) throws TransportException, IOException {
        return new Frames(shell.out(), mark)
                .next((bytes, length) -> between.add(bytes, 0, length))
                .orElseThrow(shell::ended);
    }

    private static int status(String[] words) throws TransportException {
        if (words.length < 3 || !words[2].matches("[0-9]{1,3}")) {
            throw invalid(words);
        }
        return Integer.parseInt(words[2]);
    }

    private Outcome.@Nullable Progress progress(String[] words) throws TransportException {
        if (words.length == 3) {
            return null;
        } else if (words.length != 5
                || !words[3].matches("[0-9]{1,9}")
                || Integer.parseInt(words[3]) >= request.entries().numbers().size()
                || !words[4].matches("failed|declined|unknown")) {
            throw invalid(words);
        }
        return new Outcome.Progress(
                Integer.parseInt(words[3]), Outcome.Rest.valueOf(words[4].toUpperCase(Locale.ROOT)));
    }

    private Outcome.@Nullable Progress ofShortcut(int finished, Outcome.Rest rest) {
        return request.kind() == Request.Kind.SHORTCUT ? new Outcome.Progress(finished, rest) : null;
    }

    private static TransportException invalid(String[] words) {
        return RootShell.lost(
                new BadAnswerException(Messages.text("ApplyChannel.invalidStatus", String.join(" ", words))));
    }

    /** The tolerance for time limits: the node starts its clock before suil reads that the operation has started. */
    private static Duration delay(Duration limit) {
        Duration half = limit.dividedBy(2);
        return half.compareTo(DELAY) < 0 ? half : DELAY;
    }

    private static Duration since(long start) {
        return Duration.ofNanos(System.nanoTime() - start);
    }
}
