package dev.suil.internal.plan.show;

import dev.suil.internal.step.Disclosure;
import dev.suil.internal.support.text.Messages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Leaves out the lines of a unified diff that its {@link Disclosure} forbids. The result has no context lines. */
public final class PrivateDiff {

    private static final Pattern HEADER = Pattern.compile("@@(?: -(\\d+)(?:,\\d+)? \\+(\\d+)(?:,\\d+)? @@)?(?: (.*))?");

    private final List<Line> lines = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private boolean numbered;

    /**
     * @param text with its sign, and with the note about a missing newline that follows it
     * @param old its number in the old file, or that of the next line there; {@code fresh} likewise
     * @param run the same for changed lines that have no unchanged one between them
     */
    private record Line(String text, int old, int fresh, int run) {

        boolean has(char sign) {
            return text.charAt(0) == sign;
        }

        /** Without its sign and its line end. */
        String content() {
            return text.substring(1).replaceFirst("(?s)\r?(\n.*)?$", "");
        }
    }

    private PrivateDiff(String diff) {
        int old = 0;
        int fresh = 0;
        int run = 0;
        for (String text : diff.split("\n", 0)) {
            run += text.startsWith("@@") || text.startsWith(" ") ? 1 : 0;
            Matcher header = HEADER.matcher(text);
            if (text.startsWith("@@") && header.matches()) {
                numbered = header.group(1) != null;
                old = numbered ? Math.max(1, Integer.parseInt(header.group(1))) : 1;
                fresh = numbered ? Math.max(1, Integer.parseInt(header.group(2))) : 1;
                if (header.group(3) != null) {
                    notes.add(header.group(3));
                }
            } else if (text.startsWith("\\") && !lines.isEmpty()) {
                Line last = lines.remove(lines.size() - 1);
                lines.add(new Line(last.text() + "\n" + text, last.old(), last.fresh(), last.run()));
            } else if (!text.isEmpty()) {
                lines.add(new Line(text, old, fresh, run));
                old += text.startsWith("+") ? 0 : 1;
                fresh += text.startsWith("-") ? 0 : 1;
            }
        }
    }

    public static String of(String diff, Disclosure disclosure) {
        if (disclosure == Disclosure.PUBLIC || !diff.startsWith("@@")) {
            return diff;
        }
        PrivateDiff parsed = new PrivateDiff(diff);
        parsed.lines.removeIf(line -> !line.has('+') && !line.has('-'));
        int changed = parsed.lines.size();
        if (disclosure == Disclosure.PRIVATE_FOREIGN && parsed.lines.removeIf(line -> line.has('-'))) {
            int gone = changed - parsed.lines.size();
            parsed.notes.add(
                    gone == 1 ? Messages.text("PrivateDiff.oldLine") : Messages.text("PrivateDiff.oldLines", gone));
        } else if (disclosure == Disclosure.PRIVATE_READ) {
            parsed.lines.removeIf(line -> line.has('-'));
            int added = parsed.lines.size();
            parsed.notes.add(Messages.text("PrivateDiff.counted", changed - added, added));
            parsed.lines.clear();
        } else if (disclosure == Disclosure.PRIVATE_PART) {
            parsed.removeKept();
            if (parsed.lines.isEmpty()) {
                parsed.notes.add(Messages.text("PrivateDiff.kept"));
            }
        }
        return parsed.text();
    }

    /** A line that only moves or gets a line end is in the diff twice, although the edit is not about it. */
    private void removeKept() {
        Map<String, Integer> gained = new HashMap<>();
        lines.forEach(line -> gained.merge(line.content(), line.has('+') ? 1 : -1, Integer::sum));
        List<Line> all = List.copyOf(lines);
        lines.clear();
        for (Line line : all) {
            int sign = line.has('+') ? 1 : -1;
            if (gained.getOrDefault(line.content(), 0) * sign > 0) {
                gained.merge(line.content(), -sign, Integer::sum);
                lines.add(line);
            }
        }
    }

    /** A hunk for each run. The first has the notes. */
    private String text() {
        StringBuilder text = new StringBuilder();
        String note = notes.isEmpty() ? "" : " " + String.join("; ", notes);
        for (List<Line> run : lines.stream()
                .collect(Collectors.groupingBy(Line::run, LinkedHashMap::new, Collectors.toList()))
                .values()) {
            String ranges = "@@ -" + range(run, '-', Line::old) + " +" + range(run, '+', Line::fresh) + " ";
            String header = (numbered ? ranges : "") + "@@" + (text.isEmpty() ? note : "");
            text.append(header).append('\n');
            run.forEach(line -> text.append(line.text()).append('\n'));
        }
        return text.isEmpty() ? (numbered ? "@@ -0,0 +0,0 @@" : "@@") + note + "\n" : text.toString();
    }

    /** An empty range has the number of the line before it. */
    private static String range(List<Line> run, char sign, ToIntFunction<Line> number) {
        List<Line> own = run.stream().filter(line -> line.has(sign)).toList();
        return (own.isEmpty() ? number.applyAsInt(run.get(0)) - 1 : number.applyAsInt(own.get(0))) + "," + own.size();
    }
}
