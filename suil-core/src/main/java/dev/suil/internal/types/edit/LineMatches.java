package dev.suil.internal.types.edit;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.edit.LineEdit.Pick;
import dev.suil.internal.types.lines.TextLines;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The lines that the {@code match} of a {@code line} finds. It chooses those to set, and tells if that choice may not be
 * what the author meant. Its messages show no content, which may be secret.
 *
 * @param found the positions of the lines
 */
record LineMatches(TextLines file, List<Integer> found) {

    /** Starts a part with its own settings: in an INI file, for OpenSSH, with a brace, in YAML, or with a tag. */
    private static final Predicate<String> SECTION = Pattern.compile(
                    "\\s*(\\[+[^\\]]+]+\\s*([#;].*)?|((?i:Match)|Host)\\s.*|[^#;\\s].*[{:]\\s*|<[A-Za-z][^<>]*>\\s*)")
            .asMatchPredicate();

    private static final Pattern COMMENT = Pattern.compile("\\s*(#|;|//)");

    /** @param certain true if suil must not set the line, false if it only warns */
    record Doubt(String text, boolean certain) {}

    /** Leaves out the lines in other {@code Match} blocks of sshd, unless the item says which match it wants. */
    static LineMatches in(TextLines file, Predicate<String> finding, Pick pick, Anchor anchor) {
        LineMatches all = new LineMatches(file, file.positions(finding).boxed().toList());
        if (pick != Pick.ACTIVE || !anchor.inSshd()) {
            return all;
        }
        LineMatches own = all.only(anchor.sameBlock(file));
        // Without indentation, the only active line may be the one that is meant, although a Match limits it.
        boolean unclear = !anchor.isStated()
                && own.active().found.isEmpty()
                && all.active().found.stream().anyMatch(at -> !all.line(at).matches("\\s.*"));
        return unclear ? all : own;
    }

    static boolean isComment(String line) {
        return COMMENT.matcher(line).lookingAt();
    }

    /** The positions of the lines to set. {@link Pick#ACTIVE} takes equal lines together, so that none contradicts. */
    List<Integer> chosen(Pick pick) {
        if (found.size() < 2) {
            return found;
        } else if (pick == Pick.FIRST) {
            return found.subList(0, 1);
        }
        LineMatches active = inLastSection().active();
        if (pick == Pick.LAST || active.found.isEmpty()) {
            return List.of(last());
        }
        return active.differ() ? List.of(active.last()) : active.found;
    }

    static Optional<Doubt> doubt(DeclaredEdit declared, TextLines file) {
        if (!(SectionEdit.inner(declared) instanceof LineEdit edit) || edit.match() == null || edit.absent()) {
            return Optional.empty();
        }
        Pick pick = edit.search().pick();
        LineMatches matches = in(file, edit.finding(), pick, edit.anchor());
        if (matches.found.isEmpty()) {
            return Optional.empty();
        } else if (declared instanceof SectionEdit confined) {
            List<IniSection.SectionBody> bodies = confined.section().bodies(file);
            return matches.only(at -> bodies.stream().anyMatch(body -> at >= body.from() && at < body.to()))
                    .several(edit, true);
        }
        String after = edit.anchor().after();
        Predicate<String> named = after == null || edit.anchor().inSshd()
                ? null
                : Ere.finding("after", after).and(IniSection.IS_HEADER);
        if (named != null && file.last(named) >= 0) {
            int chosen = matches.chosen(pick).get(0);
            int start = file.part(0, chosen).last(IniSection.IS_HEADER);
            return start >= 0 && named.test(matches.line(start))
                    ? matches.only(at -> at > start).several(edit, true)
                    : Optional.of(
                            new Doubt(Messages.text("LineMatches.otherSection", chosen + 1), pick == Pick.ACTIVE));
        }
        return matches.found.size() < 2
                ? Optional.empty()
                : matches.inLastSection().several(edit, true).or(() -> matches.several(edit, false));
    }

    private Optional<Doubt> several(LineEdit edit, boolean oneSection) {
        LineMatches active = active();
        if (edit.search().pick() != Pick.ACTIVE || !active.differ()) {
            return Optional.empty();
        }
        String numbers = active.found.stream().map(at -> String.valueOf(at + 1)).collect(Collectors.joining(", "));
        return Optional.of(new Doubt(
                oneSection
                        ? Messages.text(
                                "LineMatches.several", numbers, edit.search().field())
                        : Messages.text(
                                "LineMatches.severalSections",
                                numbers,
                                edit.search().field()),
                oneSection));
    }

    private LineMatches inLastSection() {
        // A line that the item looks for is a setting, whatever it looks like.
        int start = IntStream.iterate(last() - 1, at -> at > found.get(0), at -> at - 1)
                .filter(at -> SECTION.test(line(at)) && !found.contains(at))
                .findFirst()
                .orElse(-1);
        return only(at -> at > start);
    }

    private LineMatches active() {
        return only(at -> !isComment(line(at)));
    }

    private boolean differ() {
        return found.stream()
                        .map(at -> line(at).strip().replaceAll("\\s+", " "))
                        .distinct()
                        .count()
                > 1;
    }

    private LineMatches only(IntPredicate kept) {
        return new LineMatches(file, found.stream().filter(kept::test).toList());
    }

    private int last() {
        return found.get(found.size() - 1);
    }

    private String line(int position) {
        return file.lines().get(position);
    }
}
