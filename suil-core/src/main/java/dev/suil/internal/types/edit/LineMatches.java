package dev.suil.internal.types.edit;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.lines.LineSearch;
import dev.suil.internal.types.lines.TextLines;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Warns if a {@code line} may set another line than its author meant. It shows no content, which may be secret. */
final class LineMatches {

    private static final LineSearch SECTION =
            new LineSearch("[", Pattern.compile("\\s*\\[[^\\]]+]\\s*([#;].*)?").asMatchPredicate());
    private static final Pattern COMMENT = Pattern.compile("\\s*(#|;|//)");

    private LineMatches() {}

    static List<String> warnings(SectionEdit edit, TextLines file) {
        if (!(edit.line() instanceof LineEdit line) || line.match() == null) {
            return List.of();
        }
        List<IniSection.SectionBody> bodies = edit.section().bodies(file);
        return several(
                line,
                file,
                matches(line, file)
                        .filter(at -> bodies.stream().anyMatch(body -> at >= body.from() && at < body.to()))
                        .toArray(),
                0);
    }

    static List<String> warnings(LineEdit edit, TextLines file) {
        int[] matches = matches(edit, file).toArray();
        String after = edit.anchor().after();
        int start = 0;
        if (matches.length > 0 && after != null) {
            Predicate<String> named = new LineSearch("[", SECTION.and(Ere.finding("after", after)));
            int chosen = matches[edit.search().first() ? 0 : matches.length - 1];
            if (file.last(named) >= 0) {
                start = file.part(0, chosen).last(SECTION);
                if (start < 0 || !named.test(file.lines().get(start))) {
                    return List.of(Messages.text("LineMatches.otherSection", chosen + 1));
                }
            }
        }
        return several(edit, file, matches, start);
    }

    private static IntStream matches(LineEdit edit, TextLines file) {
        return edit.match() == null || edit.absent() ? IntStream.empty() : file.positions(edit.finding());
    }

    /** Warns if a match from {@code start} on comes before the line that is set, and is no comment. */
    private static List<String> several(LineEdit edit, TextLines file, int[] matches, int start) {
        List<String> numbers = IntStream.of(matches)
                .filter(at -> at == matches[matches.length - 1]
                        || (at >= start
                                && !COMMENT.matcher(file.lines().get(at)).lookingAt()))
                .mapToObj(at -> String.valueOf(at + 1))
                .toList();
        return numbers.size() < 2 || edit.search().first()
                ? List.of()
                : List.of(Messages.text(
                        "LineMatches.several",
                        String.join(", ", numbers),
                        edit.search().field()));
    }
}
