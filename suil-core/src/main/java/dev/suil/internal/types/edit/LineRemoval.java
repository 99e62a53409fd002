package dev.suil.internal.types.edit;

import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.edit.LineEdit.Pick;
import dev.suil.internal.types.file.Originals;
import dev.suil.internal.types.lines.AccessFiles;
import dev.suil.internal.types.lines.LineSearch;
import dev.suil.internal.types.lines.TextFile;
import dev.suil.internal.types.lines.TextLines;
import dev.suil.internal.types.removal.Grant;
import dev.suil.internal.types.removal.ItemText;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Precious;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.SuilLogin;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Removes a line that suil added, or restores the line that it replaced. The host remembers only the marks of lines,
 * which may hold secrets.
 *
 * @param written the mark of the declared line
 * @param how {@code plain} or {@code expression} if {@code match} finds the line to replace
 * @param choice which of several lines that match was set; see {@link #choice(LineEdit)}
 * @param section null for the whole file
 * @param addedSection whether suil added the section for this line
 */
record LineRemoval(
        String path,
        String written,
        String how,
        String match,
        String choice,
        @Nullable IniSection section,
        boolean addedSection)
        implements EditRemoval, Grant {
    private static final String NO_SECTION = "no section";

    /** The word that the ledger stores for the way in which {@code edit} chooses among its matches. */
    static String choice(LineEdit edit) {
        Anchor anchor = edit.anchor();
        return switch (edit.pick()) {
            case FIRST -> "first";
            case LAST -> "very last";
            case ACTIVE -> anchor.inSshd() && anchor.after() == null ? "global" : "last";
        };
    }

    private Pick pick() {
        return choice.equals("first") ? Pick.FIRST : choice.equals("very last") ? Pick.LAST : Pick.ACTIVE;
    }

    private Anchor anchor() {
        return new Anchor(null, null, choice.equals("global"));
    }

    private TextLines lines(TextFile content) {
        return section == null ? content.lines() : section.lines(content.lines());
    }

    private Optional<String> marked(TextFile content, String mark) {
        return lines(content).marked(mark).stream().findFirst();
    }

    private Optional<String> matching(TextFile content) {
        if (how.equals("none")) {
            return Optional.empty();
        }
        String plain = TextLines.bytesOf(match);
        Predicate<String> matches = how.equals("plain") ? LineSearch.containing(plain) : Ere.finding("match", match);
        TextLines lines = lines(content);
        return LineMatches.in(lines, matches, pick(), anchor()).chosen(pick()).stream()
                .findFirst()
                .map(lines.lines()::get);
    }

    @Override
    public Optional<String> note(Facts facts) {
        TextFile content = content(facts);
        return matching(content).or(() -> marked(content, written)).map(AccessFiles::mark);
    }

    @Override
    public Optional<String> identity(Facts facts) {
        return note(facts)
                .map(mark ->
                        section == null || content(facts).lines().marked(mark).size() == 1
                                ? line(mark)
                                : line(mark) + " " + section.header());
    }

    @Override
    public String absence(Facts facts) {
        return section != null && section.bodies(content(facts).lines()).isEmpty() ? NO_SECTION : "";
    }

    @Override
    public Removable asLeftover(String absence, String left) {
        return new LineRemoval(path, written, how, match, choice, section, absence.equals(NO_SECTION));
    }

    /** A line with a secret differs from the declared one. */
    @Override
    public String left(String earlier, Facts facts) {
        if (how.equals("none")) {
            return "";
        }
        return note(facts).filter(mark -> !mark.equals(written)).orElse("");
    }

    @Override
    public Set<Fact<?, ?>> readsToPrune() {
        Set<Fact<?, ?>> reads = new HashSet<>(SuilLogin.readsFor(path));
        if (!how.equals("none")) {
            reads.add(Originals.of(path));
        }
        return reads;
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        TextFile content = content(facts);
        String line = marked(content, written)
                .or(() -> marked(content, past.left()))
                .map(LineRemoval::text)
                .orElse(null);
        String found = past.found();
        if (line == null) {
            return Verdict.DONE;
        } else if (SuilLogin.needsRule(path, line, facts)) {
            return Verdict.keep(SuilLogin.whyKept(path));
        } else if (AccessFiles.isLimit(path, line)) {
            return Verdict.keep(AccessFiles.whyKept(path));
        } else if (Precious.mounts(path, line)) {
            return Verdict.keep(Messages.text("Precious.mount"));
        } else if (!AccessFiles.isGrant(path, line)
                && lines(content)
                                .count(new LineSearch(
                                        line.indexOf(0xFFFD) < 0 ? TextLines.bytesOf(line.strip()) : "",
                                        other -> text(other).strip().equals(line.strip())))
                        > 1) {
            return Verdict.keep(Messages.text("LineRemoval.several"));
        } else if (found == null || AccessFiles.isGrant(path, line) || how.equals("none")) {
            return Verdict.remove(work(new LineEdit(line, null, LineEdit.Search.LAST, Anchor.END, true), facts));
        } else if (!matching(content).map(LineRemoval::text).equals(Optional.of(line))) {
            return Verdict.unproven(Messages.text("FileRemoval.changed"));
        }
        return Optional.ofNullable(facts.get(Originals.of(path)).content())
                .map(TextFile::new)
                .flatMap(original -> marked(original, found))
                .map(LineRemoval::text)
                .map(old -> AccessFiles.limits(path, old) || AccessFiles.grants(path)
                        ? Verdict.keep(AccessFiles.whyKept(path))
                        : Verdict.remove(work(restoring(old), facts)))
                .orElse(Verdict.unproven(Messages.text("FileRemoval.noOriginal")));
    }

    @Override
    public boolean givesAccess() {
        return EditRemoval.super.givesAccess();
    }

    @Override
    public boolean isAdoptable(Facts facts) {
        return AccessFiles.isAdoptable(path) && grant(facts).isPresent();
    }

    @Override
    public List<String> endedBy(Facts facts) {
        return grant(facts).filter(line -> !SuilLogin.needsRule(path, line, facts)).stream()
                .map(line -> ItemText.of("line", path).text("text", line).absent())
                .toList();
    }

    /** The declared line, if it is there and gives access. One with a secret has another mark. */
    private Optional<String> grant(Facts facts) {
        return marked(content(facts), written).map(LineRemoval::text).filter(line -> AccessFiles.isGrant(path, line));
    }

    private LineEdit restoring(String old) {
        return new LineEdit(old, match, new LineEdit.Search(how.equals("plain"), pick()), anchor(), false);
    }

    private Work work(LineEdit edit, Facts facts) {
        return file().plan(section == null ? edit : new SectionEdit(section, edit, addedSection), facts, false);
    }

    private static String text(String bytes) {
        return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }
}
