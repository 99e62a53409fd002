package dev.suil.ssh.internal.shell;

import dev.suil.internal.host.Answer;
import dev.suil.internal.host.HostPrograms;
import dev.suil.internal.host.Section;
import dev.suil.internal.host.Sections;
import dev.suil.internal.state.memory.HostMemory;
import dev.suil.internal.state.memory.StateSize;
import dev.suil.internal.state.stored.LedgerList;
import dev.suil.internal.state.undo.Undo;
import dev.suil.internal.statefolder.StateFolder;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.Trigger;
import dev.suil.internal.types.selinux.PathLabels;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import dev.suil.ssh.Connection;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.Threads;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs all operations of an apply on one node, through one exec. It sends the next operation while one is still
 * running, so there is no network delay between them. Holds the node's lock until it is closed. Not thread-safe.
 */
public final class ApplyChannel implements AutoCloseable {

    /** How long the host may take to answer. It is long because even a small write can wait for a busy disk. */
    private static final Duration ANSWER = Duration.ofMinutes(10);

    private static final int OUTPUT = 16 * 1024;

    /** How often suil sends a heartbeat to the host. */
    private static final Duration SIGN = Duration.ofSeconds(10);

    private static final Duration UNDO_LIMIT = Duration.ofMinutes(10);
    private static final Operation UNDO =
            Operation.of(Messages.text("ApplyChannel.undoTitle"), StateFolder.paths() + """
            for undo in "$state"/undo.*/undo.sh; do
              exec /bin/sh "$undo" now
            done
            """);

    private static final String BACK = StateFolder.paths() + """
            for undo in "$state"/undo.*/undo.sh; do
              [ ! -e "$undo" ] || exec /bin/sh "$undo" back
            done
            echo 'there was no room for a copy'
            exit 1
            """;

    private final RootShell shell;
    private final Mark mark;
    private final int kept;
    private final Duration answerLimit;
    private final Queue<Request> sent = new ArrayDeque<>();
    /** The requests that wait here until the transfer before them has ended. */
    private final Queue<Request> held = new ArrayDeque<>();
    /** Sends heartbeats to the host; null if the apply needs no confirmation. */
    private @Nullable Thread signs;

    /** Whether the host may be reading the input of an operation, so that nothing else can be sent. */
    private boolean feeding;

    private boolean saving;
    private boolean unconfirmed;
    private boolean lost;

    private ApplyChannel(RootShell shell, Mark mark, int kept, Duration answerLimit) {
        this.kept = kept;
        this.answerLimit = answerLimit;
        this.shell = shell;
        this.mark = mark;
    }

    /**
     * Opens the channel and takes the node's lock.
     *
     * @param holder identifies the user running the apply; shown to users whose apply is refused because of this lock
     * @throws ApplyRefusedException if another apply holds the lock, or if it cannot be taken
     */
    public static ApplyChannel open(Connection connection, Elevation elevation, String holder)
            throws TransportException, ApplyRefusedException {
        return open(connection, elevation, holder, ANSWER);
    }

    static ApplyChannel open(Connection connection, Elevation elevation, String holder, Duration answerLimit)
            throws TransportException, ApplyRefusedException {
        String begin = "holder=" + Sh.quote(holder.replace('\n', ' ')) + "\nlock\n";
        return open(connection, elevation, begin, OUTPUT, answerLimit);
    }

    /**
     * Opens a channel without taking the lock, for commands that are not an apply.
     *
     * @param kept how many bytes to keep from the end of a command's output
     * @throws ApplyRefusedException if something that the channel needs is missing on the node
     */
    public static ApplyChannel unlocked(Connection connection, Elevation elevation, int kept)
            throws TransportException, ApplyRefusedException {
        return open(connection, elevation, "say ready\n", kept, ANSWER);
    }

    private static ApplyChannel open(
            Connection connection, Elevation elevation, String begin, int kept, Duration answerLimit)
            throws TransportException, ApplyRefusedException {
        Mark mark = Mark.random();
        RootShell shell = RootShell.open(connection, elevation, RootShell.Input.STREAM);
        ApplyChannel channel = new ApplyChannel(shell, mark, kept, answerLimit);
        boolean ok = false;
        try {
            // Ask for two extra bytes: one to detect truncation, and one for the newline that relay adds.
            String answer = channel.ask("frame_mark=" + mark.text() + " output_limit=" + (kept + 2) + "\n"
                    + StateFolder.functions()
                    + PathLabels.functions() + HostPrograms.CHOICE + Bundled.text(ApplyChannel.class, "apply.sh")
                    + begin);
            if (answer.startsWith("held")) {
                String other = answer.substring(4).strip();
                throw new ApplyRefusedException(
                        Messages.text("ApplyChannel.locked", other.isEmpty() ? "unknown" : other),
                        Messages.text("ApplyChannel.lockedHint"),
                        other);
            } else if (!answer.equals("ready")) {
                String why = answer.startsWith("broken") ? answer.substring(6).strip() : answer;
                throw new ApplyRefusedException(
                        Messages.text("ApplyChannel.cannotLock", why),
                        why.startsWith("there is no ")
                                ? Messages.text("ApplyChannel.missingProgramHint")
                                : Messages.text("ApplyChannel.requirementsHint"));
            }
            ok = true;
            return channel;
        } finally {
            if (!ok) {
                shell.close();
            }
        }
    }

    /**
     * Makes the host save everything that operations change, so that it can undo the changes until {@link #confirm} is
     * called.
     *
     * @param limit how long the host waits for a heartbeat before it undoes the changes automatically; zero if
     *     it never does
     */
    public void protect(Duration limit) throws TransportException {
        if (saving) {
            return;
        }
        saving = true;
        long seconds = limit.isZero() ? 0 : Math.max(1, limit.toSeconds());
        shell.send("confirm_seconds=" + seconds + " undo_script=" + Sh.quote(Undo.script()) + "\n");
        if (limit.isZero()) {
            return;
        }
        Duration pause = limit.dividedBy(4).compareTo(SIGN) < 0 ? limit.dividedBy(4) : SIGN;
        signs = Threads.daemon("suil-signs-of-life", () -> sendSigns(pause));
    }

    private void sendSigns(Duration pause) {
        try {
            while (true) {
                Thread.sleep(pause.toMillis());
                synchronized (shell) {
                    if (!feeding) {
                        shell.send("alive\n");
                    }
                }
            }
        } catch (InterruptedException | TransportException e) {
            // The channel was closed or the connection is lost. The thread that waits for an answer reports it.
        }
    }

    /** Whether there are unconfirmed changes that the host can undo. */
    public boolean isUnconfirmed() {
        return unconfirmed;
    }

    RootShell shell() {
        return shell;
    }

    /** Whether the connection was lost, so that nothing more can be sent. */
    public boolean isLost() {
        return lost;
    }

    /** Makes the host start to put the changes on its disk, which {@link #confirm} would otherwise wait for. */
    public void flushAhead() {
        try {
            send("flush_ahead\n");
        } catch (TransportException e) {
            // The channel now counts as lost.
        }
    }

    /**
     * Confirms the changes, so that the host keeps them. Call this only while no operation is running.
     *
     * @throws ApplyRefusedException if the host does not answer as expected
     */
    public void confirm() throws TransportException, ApplyRefusedException {
        keep("confirmed");
        unconfirmed = false;
    }

    /**
     * Makes the host undo the unconfirmed changes. Call this only while no operation is running.
     *
     * @return status 0 if the host undid them; the output lists what it could not undo, one item per line
     */
    public Outcome undo() throws TransportException {
        send(new Request(0, Request.Kind.HANDLER, UNDO, UNDO_LIMIT, List.of(), List.of()));
        Outcome outcome = await(number -> {});
        unconfirmed = false;
        return outcome;
    }

    /** The operation that restores some of the unconfirmed changes. {@link Undo#rollback} gives the calls. */
    public static Operation rollback(String summary, String calls) {
        return Operation.of(summary, BACK)
                .withInput(calls.getBytes(StandardCharsets.UTF_8))
                .withTimeout(UNDO_LIMIT);
    }

    /** Sends an operation. Operations run in the order they are sent. */
    public void send(Request request) throws TransportException {
        sent.add(request);
        unconfirmed |= saving && !request.saves().isEmpty();
        held.add(request);
        sendHeld();
    }

    private void sendHeld() throws TransportException {
        while (!feeding && !held.isEmpty()) {
            Request request = held.remove();
            synchronized (shell) {
                feeding = request.streamed() != null;
                send(request.script());
            }
        }
    }

    private void send(String script) throws TransportException {
        try {
            shell.send(script);
        } catch (TransportException e) {
            lost = true;
            throw e;
        }
    }

    /** Runs a single operation and returns its outcome. */
    public Outcome run(Operation operation, Duration limit) throws TransportException {
        send(new Request(0, Request.Kind.RESOURCE, operation, limit, List.of(), List.of()));
        return await(number -> {});
    }

    /**
     * Removes pending handlers without running them. Call this only while no operation is running.
     *
     * @throws ApplyRefusedException if the host cannot record the removal
     */
    public void forget(Collection<HandlerRef> handlers) throws TransportException, ApplyRefusedException {
        for (HandlerRef handler : handlers) {
            keep("keep remove_pending -xF -e " + Sh.quote(handler.toString()));
        }
    }

    /** Makes a handler pending again, like {@link #forget}. */
    public void makePending(HandlerRef handler) throws TransportException, ApplyRefusedException {
        keep("keep add_pending " + Sh.quote(handler.toString()));
    }

    /** Makes the host note the state of systemd's unit files, for {@link #reloadUnits}. Call this only while no operation is running. */
    public void listUnitFiles() throws TransportException {
        send("list_unit_files </dev/null 2>/dev/null 9>&-\n");
    }

    /** Runs a script in the apply's own shell, without an answer. The operations get the variables that it exports. */
    public void prepare(String script) throws TransportException {
        send("{ " + script + "\n} </dev/null >/dev/null 2>&1 9>&-\n");
    }

    /** Reloads systemd if a unit file has changed since {@link #listUnitFiles}. Returns the reason if that fails. */
    public Optional<String> reloadUnits() throws TransportException {
        return failureOf("keep reload_changed_units");
    }

    /** Lets the host run the operations of resources again, after one has failed. */
    public void resume() throws TransportException {
        send("failed=\n");
    }

    /**
     * Replaces the host's stored {@link HostMemory} and its {@link LedgerList}. Call this only while no operation is
     * running.
     *
     * @throws ApplyRefusedException if the host cannot write it; the previous state is then preserved
     */
    public void remember(HostMemory memory) throws TransportException, ApplyRefusedException {
        String json = memory.json();
        if (!StateSize.isReadable(memory, json)) {
            throw new ApplyRefusedException(
                    Messages.text("ApplyChannel.stateTooLarge"), Messages.text("Planning.stateSizeHint"));
        }
        keep("keep store_memory " + Sh.quote(json) + " " + Sh.quote(LedgerList.of(memory, json)));
    }

    /** Keeps a state that cannot be read under another name, before {@link #remember} replaces it. */
    public void keepDamagedState(String name) throws TransportException, ApplyRefusedException {
        keep("keep keep_damaged_memory " + Sh.quote(name));
    }

    /** Replaces the host's file of {@code once} items and irreversible commands, like {@link #remember}. */
    public void rememberSteps(String text) throws TransportException, ApplyRefusedException {
        keep("keep store_steps " + Sh.quote(text));
    }

    /** Records a trigger without running its command, like {@link #remember}. */
    public void rememberTrigger(Trigger trigger) throws TransportException, ApplyRefusedException {
        keep("keep store_trigger " + Sh.quote(Request.triggered(trigger)));
    }

    /** Adds lines to the host's journal of this apply. Call this only while no operation is running. */
    public void journal(String lines) throws TransportException {
        send("add_to_journal " + Sh.quote(lines) + "\n");
    }

    /** Makes the host take the next files at these paths for someone else's, and keep their originals. */
    public void releaseOriginals(List<String> paths) throws TransportException, ApplyRefusedException {
        keep("keep release_originals " + Sh.words(paths));
    }

    /**
     * Adds an entry to the host's apply log and a line to its journal. Call this only while no operation is running.
     *
     * @param entry one line that starts with a timestamp; it replaces the last entry if the timestamps match
     * @param journal the line for the journal; empty for none
     * @throws ApplyRefusedException if the host cannot write the log
     */
    public void log(String entry, String journal) throws TransportException, ApplyRefusedException {
        keep("keep log " + Sh.quote(entry) + " " + Sh.quote(journal));
    }

    private void keep(String command) throws TransportException, ApplyRefusedException {
        Optional<String> failure = failureOf(command);
        if (failure.isPresent()) {
            throw new ApplyRefusedException(
                    Messages.text("ApplyChannel.cannotWriteState", failure.get()),
                    Messages.text("ApplyChannel.cannotWriteStateHint"));
        }
    }

    /** Runs a command that answers like the shell function {@code keep}. Returns the reason if it fails. */
    private Optional<String> failureOf(String command) throws TransportException {
        return Optional.of(ask(command + "\n"))
                .filter(answer -> !answer.equals("kept"))
                .map(answer -> answer.replaceFirst("^broken ", ""));
    }

    /** Sends a script, and waits for its one answer. */
    private String ask(String script) throws TransportException {
        try (Deadline deadline = new Deadline(answerLimit, shell::close)) {
            try {
                send(script);
                return frame(new Tail(OUTPUT));
            } catch (TransportException e) {
                if (!deadline.passed()) {
                    throw e;
                }
                lost = true;
                throw new TransportFailure(
                        Kind.LOST,
                        Messages.text("ApplyChannel.noAnswer", answerLimit.toSeconds()),
                        Messages.text("ApplyChannel.noAnswerHint"),
                        e);
            }
        }
    }

    /**
     * Reads from the host through this channel, without another exec. Call this only while no operation is running.
     *
     * @param limit the time limit for all sections together
     */
    public List<Answer> read(List<Section> sections, Duration limit) throws TransportException {
        // Close descriptor 9, so that processes started by the sections cannot hold the lock.
        send("busy\n( " + Sections.script(mark.text(), sections) + ") 9>&-\nidle\n");
        return Reading.answers(shell, new Frames(shell.out(), mark), sections, limit);
    }

    /** Returns the number of operations still awaiting their outcomes. */
    public int pending() {
        return sent.size();
    }

    /** Waits for the outcome of the oldest operation, without reports of progress. */
    public Outcome await(IntConsumer started) throws TransportException {
        return await(started, (bytes, total) -> {});
    }

    /**
     * Waits for the outcome of the oldest operation, and sends its input if that is large.
     *
     * @param started called with the operation's number when it starts
     * @throws TransportException if the connection is lost; the outcome is then unknown
     */
    public Outcome await(IntConsumer started, Transfer.Progress progress) throws TransportException {
        Request request = sent.element();
        sendHeld();
        Outcome outcome = new RunningOperation(shell, mark, request, kept, () -> lost = true).await(started, progress);
        sent.remove();
        synchronized (shell) {
            feeding &= request.streamed() == null;
        }
        return outcome;
    }

    private String frame(Tail between) throws TransportException {
        try {
            Optional<String> frame =
                    new Frames(shell.out(), mark).next((bytes, length) -> between.add(bytes, 0, length));
            return frame.orElseThrow(shell::ended);
        } catch (IOException e) {
            lost = true;
            throw shell.broken(e);
        }
    }

    /** Ends the shell, which releases the lock. */
    @Override
    public void close() {
        if (signs != null) {
            signs.interrupt();
        }
        shell.close();
    }
}
