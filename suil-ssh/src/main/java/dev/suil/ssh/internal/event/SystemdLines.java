package dev.suil.ssh.internal.event;

import dev.suil.internal.support.text.Messages;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The lines that systemd prints about any unit. They can say that it has failed, but not why. */
public final class SystemdLines {

    private static final String UNIT = "(\\S+\\.(?:service|socket|timer|mount|path|target))";

    /** The start of a line of {@code journalctl} or {@code systemctl status}. */
    private static final String LOGGED = "^(?:.*\\[\\d+]: )?";

    private static final Pattern ROUTINE = Pattern.compile(LOGGED
            + "(?:(?:Start(?:ing|ed)|Stopp(?:ing|ed)|Reload(?:ing|ed)|Finished|Closed|Listening on|Failed to start"
            + "|Reload failed for|[^\\w\\s]) " + UNIT + "(?: - .*|\\.*)$"
            + "|" + UNIT + ": (?:(?:Main|Control) process exited|Failed with result|Deactivated successfully|Succeeded"
            + "|Scheduled restart job|Start request repeated too quickly|Consumed |Triggering On|Killing process"
            + "|Found left-over process|Unit process \\d|Referenced but unset environment variable)"
            + "|This usually indicates unclean termination"
            + "|Job for " + UNIT + " failed(?:\\.| because (?:the control process|a fatal signal|start of the service))"
            + "|See \"(?:systemctl|journalctl) |To force a start use \"systemctl|followed by \"systemctl"
            + "|Warning: The unit file, source configuration file or drop-ins of "
            + "|Created symlink '?/etc/systemd/|Synchronizing state of |Executing: \\S*/systemd-sysv-install)");

    private static final Pattern EXITED = Pattern.compile(
            LOGGED + UNIT + ": (?:Main|Control) process exited, code=(\\w+), status=(\\d+)(?:/(\\w+))?");

    private static final Pattern FAILED =
            Pattern.compile(LOGGED + "(?:Job for " + UNIT + " failed|" + UNIT + ": Failed with result ('.*'))");

    private SystemdLines() {}

    static boolean isRoutine(String line) {
        return ROUTINE.matcher(line).find();
    }

    /** Whether it is a routine line, or another one that systemd prints about a unit. */
    static boolean isOfSystemd(String line) {
        return isRoutine(line) || line.matches(LOGGED + UNIT + ": .*");
    }

    static boolean reportsFailure(String line) {
        return EXITED.matcher(line).find() || FAILED.matcher(line).find();
    }

    /** A unit's {@code log} without the routine lines. If nothing else is left, it says how the unit has failed. */
    public static List<String> telling(List<String> log) {
        List<String> telling = log.stream().filter(line -> !isRoutine(line)).toList();
        return telling.isEmpty() ? outcome(log).stream().toList() : telling;
    }

    /** How a unit has failed, and where to look for the reason; empty if {@code lines} report no failure. */
    static Optional<String> outcome(List<String> lines) {
        return last(EXITED, lines)
                .map(end -> whereToLook(
                        end.group(1),
                        end.group(2).equals("exited")
                                ? Messages.text("SystemdLines.exited", end.group(3))
                                : Messages.text("SystemdLines.killed", end.group(end.group(4) == null ? 3 : 4))))
                .or(() -> last(FAILED, lines)
                        .map(end -> end.group(1) != null
                                ? whereToLook(end.group(1), Messages.text("SystemdLines.failed"))
                                : whereToLook(end.group(2), Messages.text("SystemdLines.result", end.group(3)))));
    }

    private static Optional<Matcher> last(Pattern pattern, List<String> lines) {
        return lines.stream().map(pattern::matcher).filter(Matcher::find).reduce((first, second) -> second);
    }

    private static String whereToLook(String unit, String how) {
        return Messages.text("SystemdLines.whereToLook", unit, how);
    }
}
