package dev.suil.ssh.internal.report;

import dev.suil.internal.plan.ContentDiff;
import dev.suil.internal.plan.show.WordDiff;
import dev.suil.internal.plan.show.WordDiff.Span;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.support.text.Messages;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Cuts long lines and values around their differences, and shows the white space that is the only difference. */
final class LongLines {

    /** Shorter lines stay whole. */
    private static final int LONG = 200;

    /** Of what differs in a line, so many characters are shown. */
    private static final int LONGEST = 500;

    /** The unchanged characters that stay at the start of a line, and on each side of a difference. */
    private static final int CONTEXT = 30;

    private static final String GAP = "…";
    private static final Pattern SPACE = Pattern.compile("[\\h\\s]");
    private static final Pattern INDENT = Pattern.compile("(?m)^ +(?=\\S)");

    private LongLines() {}

    static ChangeRow of(ChangeRow change) {
        String from = change.from();
        String to = change.to();
        ChangeRow cut = change.withLines(LongLines::ofDiff);
        if (from == null || to == null) {
            return cut;
        }
        List<String> both = of(List.of("-" + from, "+" + to));
        return cut.withValues(both.get(0).substring(1), both.get(1).substring(1));
    }

    private static String ofDiff(String diff) {
        List<String> lines = ContentDiff.withoutLoneCr(diff).lines().toList();
        List<String> shown = DiffLines.hasLines(diff) ? of(lines) : lines;
        return shown.equals(lines) ? diff : String.join("\n", shown) + "\n";
    }

    private static List<String> of(List<String> lines) {
        Set<Integer> onlySpace = new HashSet<>();
        for (Span run : WordDiff.runs(lines)) {
            List<Integer> all = IntStream.range(run.start(), run.end()).boxed().toList();
            Map<String, List<Integer>> alike = all.stream()
                    .collect(Collectors.groupingBy(
                            at -> SPACE.matcher(lines.get(at).substring(1)).replaceAll("")));
            Stream.concat(Stream.of(all), alike.values().stream())
                    .filter(some -> isInvisible(some.stream().map(lines::get).toList()))
                    .forEach(onlySpace::addAll);
        }
        if (onlySpace.isEmpty() && lines.stream().allMatch(line -> line.length() <= LONG)) {
            return lines;
        }
        List<List<Span>> spans = WordDiff.of(lines);
        Set<Integer> paired = WordDiff.runs(lines).stream()
                .flatMap(run -> IntStream.range(run.start(), run.end()).boxed())
                .collect(Collectors.toSet());
        List<String> shown = new ArrayList<>();
        for (int at = 0; at < lines.size(); at++) {
            String line = onlySpace.contains(at) ? withVisibleSpace(lines.get(at), spans.get(at)) : lines.get(at);
            boolean whole = DiffLines.isChanged(line) && !paired.contains(at);
            shown.add(
                    line.length() <= LONG || line.startsWith("@@")
                            ? line
                            : cut(line, whole ? List.of(new Span(1, line.length())) : spans.get(at)));
        }
        return shown;
    }

    /** Whether the lines differ only in white space, other than the spaces that indent them. */
    private static boolean isInvisible(List<String> run) {
        String old = side(run, "-");
        String fresh = side(run, "+");
        return !old.equals(fresh)
                && SPACE.matcher(old).replaceAll("").equals(SPACE.matcher(fresh).replaceAll(""))
                && !INDENT.matcher(old)
                        .replaceAll("")
                        .equals(INDENT.matcher(fresh).replaceAll(""));
    }

    private static String side(List<String> run, String sign) {
        return run.stream()
                .filter(line -> line.startsWith(sign))
                .map(line -> line.substring(1))
                .collect(Collectors.joining("\n"));
    }

    /** The marks take the places of the spaces, so the spans still hold. */
    private static String withVisibleSpace(String line, List<Span> spans) {
        StringBuilder shown = new StringBuilder(line);
        for (Span span : spans) {
            SPACE.matcher(line)
                    .region(span.start(), span.end())
                    .results()
                    .forEach(space -> shown.setCharAt(
                            space.start(),
                            space.group().equals(" ") ? '·' : space.group().equals("\t") ? '→' : '␣'));
        }
        return shown.toString();
    }

    private static String cut(String line, List<Span> differences) {
        StringBuilder shown = new StringBuilder();
        int done = boundary(line, differences.isEmpty() ? LONG / 2 : CONTEXT, 1);
        shown.append(line, 0, done);
        for (Span difference : differences) {
            int start = boundary(line, difference.start() - CONTEXT, -1);
            boolean gap = start > done + CONTEXT;
            start = gap ? start : done;
            int end = Math.max(done, boundary(line, difference.end() + CONTEXT, 1));
            int room = Math.max(0, LONGEST - shown.length());
            if (end - start > room + CONTEXT) {
                end = boundary(line, start + room, 1);
                return shown.append(gap ? GAP : "").append(line, start, end)
                        + Messages.text("LongLines.more", line.codePointCount(end, line.length()));
            }
            shown.append(gap ? GAP : "").append(line, start, end);
            done = end;
        }
        return shown + (line.length() - done <= CONTEXT ? line.substring(done) : GAP);
    }

    /** The nearest end of a word in a direction, unless the word is long. It never splits a character. */
    private static int boundary(String line, int near, int direction) {
        int at = Math.max(0, Math.min(line.length(), near));
        for (int steps = 0; at > 0 && at < line.length(); at += direction, steps++) {
            boolean inWord =
                    Character.isLetterOrDigit(line.charAt(at - 1)) && Character.isLetterOrDigit(line.charAt(at));
            if (!Character.isLowSurrogate(line.charAt(at)) && (!inWord || steps >= CONTEXT / 2)) {
                break;
            }
        }
        return at;
    }
}
