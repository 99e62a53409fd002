package dev.suil.ssh.internal.report;

import dev.suil.internal.plan.show.WordDiff;
import dev.suil.internal.plan.show.WordDiff.Span;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** A line of a diff, with the words to highlight. It has none if most of it differs. */
record MarkedLine(String text, List<Span> words) {

    static List<MarkedLine> of(List<String> lines) {
        List<List<Span>> differences = WordDiff.of(lines);
        return IntStream.range(0, lines.size())
                .mapToObj(at -> of(lines.get(at), differences.get(at)))
                .toList();
    }

    static List<MarkedLine> plain(List<String> lines) {
        return lines.stream().map(line -> new MarkedLine(line, List.of())).toList();
    }

    private static MarkedLine of(String line, List<Span> differences) {
        int differing =
                differences.stream().mapToInt(span -> span.end() - span.start()).sum();
        boolean most = !differences.isEmpty()
                && differing * 4 > line.substring(1).stripLeading().length() * 3;
        return new MarkedLine(line, most ? List.of() : differences);
    }

    /** Formats the characters from {@code start} to {@code end}. */
    String format(int start, int end, UnaryOperator<String> same, UnaryOperator<String> differing) {
        StringBuilder formatted = new StringBuilder();
        int done = start;
        for (Span word : words) {
            int from = Math.max(done, word.start());
            int to = Math.min(end, word.end());
            if (from < to) {
                formatted.append(from > done ? same.apply(text.substring(done, from)) : "");
                formatted.append(differing.apply(text.substring(from, to)));
                done = to;
            }
        }
        return formatted + (done < end || done == start ? same.apply(text.substring(done, end)) : "");
    }
}
