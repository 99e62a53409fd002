package dev.suil.internal.types.edit;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.base.TextLines;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Warns if a {@code line} may set another line than its author meant. It shows no content, which may be secret. */
final class LineMatches {

    private static final Pattern SECTION = Pattern.compile("\\s*\\[[^\\]]+]\\s*([#;].*)?");
    private static final Pattern COMMENT = Pattern.compile("\\s*(#|;|//)");

    private LineMatches() {}

    static List<String> warnings(SectionEdit edit, TextLines file) {
        // Blank lines stand for the other sections, so that the numbers stay right.
        TextLines own = new TextLines(Collections.nCopies(file.size(), ""), file.end());
        for (IniSection.SectionBody body : edit.section().bodies(file)) {
            own = own.replace(body.from(), body.to(), body.of(file).lines());
        }
        return edit.line() instanceof LineEdit line ? warnings(line, own) : List.of();
    }

    static List<String> warnings(LineEdit edit, TextLines file) {
        String match = edit.match();
        if (match == null || edit.absent()) {
            return List.of();
        }
        List<String> lines = file.lines();
        Predicate<String> matching = edit.search().matching(match);
        int chosen = edit.search().first() ? file.first(0, matching) : file.last(matching);
        if (chosen < 0) {
            return List.of();
        }
        String after = edit.anchor().after();
        Predicate<String> named =
                after == null ? line -> false : SECTION.asMatchPredicate().and(Ere.finding("after", after));
        int start = 0;
        if (file.last(named) >= 0) {
            start = new TextLines(lines.subList(0, chosen), file.end()).last(SECTION.asMatchPredicate());
            if (start < 0 || !named.test(lines.get(start))) {
                return List.of(Messages.text("LineMatches.otherSection", chosen + 1));
            }
        }
        List<String> numbers = IntStream.rangeClosed(start, chosen)
                .filter(i -> i == chosen
                        || matching.test(lines.get(i))
                                && !COMMENT.matcher(lines.get(i)).lookingAt())
                .mapToObj(i -> String.valueOf(i + 1))
                .toList();
        return numbers.size() < 2
                ? List.of()
                : List.of(Messages.text(
                        "LineMatches.several",
                        String.join(", ", numbers),
                        edit.search().field()));
    }
}
