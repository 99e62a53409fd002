package dev.suil.ssh.internal.shell;

import dev.suil.internal.host.Answer;
import dev.suil.internal.host.Machine;
import dev.suil.internal.host.Section;
import dev.suil.internal.state.stored.Probe;
import dev.suil.internal.statefolder.StateFolder;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Sh;
import dev.suil.ssh.Connection;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.records.LogLine;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads the apply log and the pending handlers from {@code /var/lib/suil} on a host. */
public final class StateFiles {

    private StateFiles() {}

    /** Returns the apply log lines written at or after {@code since}, oldest first. */
    public static List<String> log(Connection connection, Elevation elevation, String since, Duration limit)
            throws TransportException {
        String script = StateFolder.reading("read_log " + Sh.quote(since));
        return lines(connection, elevation, new Section(Messages.text("StateFiles.log"), script), limit);
    }

    /** The last entry of the apply log; empty if there is none, or it is damaged. */
    public static Optional<LogLine> lastApply(Connection connection, Elevation elevation, Duration limit)
            throws TransportException {
        Section section = new Section(Messages.text("StateFiles.log"), StateFolder.reading("read_log '' | tail -n 1"));
        return lines(connection, elevation, section, limit).stream().findFirst().flatMap(LogLine::parse);
    }

    public static List<HandlerRef> pendingHandlers(Connection connection, Elevation elevation, Duration limit)
            throws TransportException {
        return List.copyOf(Machine.handlers(read(connection, elevation, Machine.pendingHandlers(), limit)));
    }

    private static List<String> lines(Connection connection, Elevation elevation, Section section, Duration limit)
            throws TransportException {
        return read(connection, elevation, section, limit).text().lines().toList();
    }

    private static Answer read(Connection connection, Elevation elevation, Section section, Duration limit)
            throws TransportException {
        List<Answer> answers = Reading.read(connection, elevation, List.of(section, Probe.state()), limit);
        Probe.checkFormat(answers.get(1).output().toArray());
        return answers.get(0);
    }
}
