package dev.suil.ssh.internal.event;

import dev.suil.internal.support.text.Messages;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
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
            "^\\s|^(hint|note|see|try|usage|please)\\b|not recoverable|^tar: Exiting|: terminating, \\d+ bad",
            Pattern.CASE_INSENSITIVE);

    /** The time and the process before a line of nginx. They differ from host to host, and say nothing about the cause. */
    private static final Pattern STAMP = Pattern.compile("^\\d{4}/\\d\\d/\\d\\d [\\d:]{8} \\[\\w+] \\d+#\\d+: ");

    private static final List<Function<String, Optional<String>>> ADVICE = List.of(
            on("Operation not permitted", any -> Messages.text("Reason.notPermitted")),
            on("would be overwritten by checkout", any -> Messages.text("Reason.changedTree")),
            on("Unable to locate package ([a-z0-9][a-z0-9.+-]*)", name -> Messages.text("Reason.unknownPackage", name)),
            on("Unable to find a match: (.+)", name -> Messages.text("Reason.unknownRpm", name)),
            on("Unit (?:file )?(\\S+) (?:not found|does not exist)", unit -> Messages.text("Reason.unknownUnit", unit)),
            on("(?i)address already in use", any -> Messages.text("Reason.portInUse")),
            on(
                    "(?m)sh: (?:(?:line )?\\d+: )?(\\S+): (?:command )?not found$",
                    name -> Messages.text("Reason.unknownProgram", name)),
            on("URL returned error: 404|ERROR 404", any -> Messages.text("Reason.notAtUrl")));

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
                .map(line -> STAMP.matcher(line.strip()).replaceFirst(""));
    }

    /** What to do about a failure with {@code output}; empty if the output points to nothing. */
    public static Optional<String> advice(String output) {
        return ADVICE.stream().flatMap(known -> known.apply(output).stream()).findFirst();
    }

    /** @param words gets the first group of {@code regex}, or the whole match */
    private static Function<String, Optional<String>> on(String regex, UnaryOperator<String> words) {
        Pattern pattern = Pattern.compile(regex);
        return output -> pattern.matcher(output)
                .results()
                .findFirst()
                .map(match -> words.apply(match.group(match.groupCount())));
    }
}
