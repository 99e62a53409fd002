package dev.suil.ssh.internal.node;

import dev.suil.internal.support.text.Messages;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds the line that says why a program failed. It is rarely the last one, because hints and summaries follow it. */
public final class Reason {

    /**
     * Matches error lines such as {@code fatal: ...}, {@code E: ...}, {@code nginx: [emerg] ...},
     * {@code ValueError: ...}.
     */
    private static final Pattern ERROR =
            Pattern.compile("^E: |(?i)(fatal|error|emerg|panic|exception)(:|]| processing )|syntax error");

    /** Matches lines that follow the cause, such as advice or an exit message. */
    private static final Pattern AFTERWARDS = Pattern.compile(
            "^\\s|^(hint|note|see|try|usage|please)\\b|not recoverable|^tar: Exiting", Pattern.CASE_INSENSITIVE);

    private Reason() {}

    /** The line of {@code output} that most likely names the cause; empty if no line can. */
    public static Optional<String> in(String output) {
        List<String> all = output.lines().filter(line -> !line.isBlank()).toList();
        List<String> lines =
                all.stream().filter(line -> !SystemdLines.isRoutine(line)).toList();
        // What a script has printed before a unit failed says nothing about that unit.
        List<String> latest = all.stream().anyMatch(SystemdLines::reportsFailure)
                ? all.stream()
                        .dropWhile(line -> !SystemdLines.isOfSystemd(line))
                        .filter(lines::contains)
                        .toList()
                : lines;
        Optional<String> error = IntStream.range(0, lines.size())
                .filter(i -> ERROR.matcher(lines.get(i)).find())
                // A line that ends in a colon names only the place.
                .mapToObj(i -> lines.get(i)
                        + (lines.get(i).endsWith(":") && i + 1 < lines.size()
                                ? " " + lines.get(i + 1).strip()
                                : ""))
                .findFirst();
        return error.or(() -> latest.stream()
                        .filter(line -> !AFTERWARDS.matcher(line).find())
                        .reduce((first, second) -> second))
                .or(() -> SystemdLines.outcome(all))
                .or(() -> lines.stream().reduce((first, second) -> second))
                .map(String::strip);
    }

    /** Returns a hint for a command that failed with {@code output}. */
    public static String advice(String output) {
        return advice(output, Messages.text("Reason.fixCause"));
    }

    /** @param usual the advice if the output points to nothing better */
    public static String advice(String output, String usual) {
        if (output.contains("Operation not permitted")) {
            return Messages.text("Reason.notPermitted");
        }
        if (output.contains("would be overwritten by checkout")) {
            return Messages.text("Reason.changedTree");
        }
        Matcher unknown = Pattern.compile("Unable to locate package ([a-z0-9][a-z0-9.+-]*)")
                .matcher(output);
        return unknown.find() ? Messages.text("Reason.unknownPackage", unknown.group(1)) : usual;
    }
}
