package dev.suil.ssh.internal.shell;

import dev.suil.internal.host.Answer;
import dev.suil.internal.host.Section;
import dev.suil.internal.host.Sections;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Bytes;
import dev.suil.ssh.Connection;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Reads from a node without changing it. All sections are sent as one script through one exec. */
public final class Reading {

    private Reading() {}

    /**
     * Runs the sections.
     *
     * @param limit the time limit for all sections together
     * @return the answer to each section, in order
     * @throws TransportException if the node cannot be read; a failed section alone does not cause this
     */
    public static List<Answer> read(Connection connection, Elevation elevation, List<Section> sections, Duration limit)
            throws TransportException {
        return read(connection, elevation, sections, limit, byPassword -> {});
    }

    /** @param elevated called as soon as the shell has its privileges, with whether that took the password */
    public static List<Answer> read(
            Connection connection,
            Elevation elevation,
            List<Section> sections,
            Duration limit,
            Consumer<Boolean> elevated)
            throws TransportException {
        Mark mark = Mark.random();
        try (RootShell shell = RootShell.open(connection, elevation, RootShell.Input.WHOLE)) {
            elevated.accept(shell.neededPassword());
            shell.send(Sections.script(mark.text(), sections));
            shell.endInput();
            return answers(shell, new Frames(shell.out(), mark), sections, limit);
        }
    }

    /** Reads the answers to a script that was already sent. */
    static List<Answer> answers(RootShell shell, Frames frames, List<Section> sections, Duration limit)
            throws TransportException {
        try (Deadline deadline = new Deadline(limit, shell::close)) {
            List<Answer> answers = new ArrayList<>();
            try {
                for (Section section : sections) {
                    answers.add(answer(frames, section, shell));
                }
            } catch (TransportException e) {
                Section current = sections.get(Math.min(answers.size(), sections.size() - 1));
                if (deadline.passed()) {
                    throw new TransportFailure(
                            Kind.LOST,
                            Messages.text("Reading.timedOut", current.name(), limit.toSeconds()),
                            Messages.text("Reading.timeoutHint"),
                            e);
                }
                throw new TransportFailure(
                        Kind.of(e), Messages.text("Reading.whileReading", e.getMessage(), current.name()), e.hint(), e);
            }
            return answers;
        }
    }

    private static Answer answer(Frames frames, Section section, RootShell shell) throws TransportException {
        try {
            String begin = frames.next((bytes, length) -> {}).orElse("");
            ByteArrayOutputStream output = new ByteArrayOutputStream();
            String end = frames.next((bytes, length) -> output.write(bytes, 0, length), section.allowance())
                    .orElse("");
            if (begin.isEmpty() || end.isEmpty()) {
                throw shell.ended();
            } else if (!begin.equals("begin") || !end.matches("end [0-9]{1,3}")) {
                throw new BadAnswerException(
                        Messages.text("ApplyChannel.invalidStatus", begin.equals("begin") ? end : begin));
            }
            return new Answer(section, Integer.parseInt(end.substring(4)), Bytes.of(output.toByteArray()));
        } catch (IOException e) {
            throw shell.broken(e);
        }
    }
}
