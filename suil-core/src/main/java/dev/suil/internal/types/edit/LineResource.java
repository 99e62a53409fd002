package dev.suil.internal.types.edit;

import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.types.contract.Warns;
import dev.suil.internal.types.lines.TextFile;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One line of a text file. */
public record LineResource(EditedFile file, DeclaredEdit edit) implements Warns, EditResource {

    /**
     * @param text the whole line, without a line break; null to remove the lines that match
     * @param match a POSIX extended regular expression: {@code text} replaces the last line that matches, or all lines
     *     that match are removed; null for none
     * @param anchor the position of a new line
     * @param absent true to remove such lines
     */
    public LineResource(EditedFile file, @Nullable String text, @Nullable String match, Anchor anchor, boolean absent) {
        this(file, new LineEdit(text, match, LineEdit.Search.LAST, anchor, absent));
    }

    @Override
    public Resource in(EditedFile file) {
        return new LineResource(file, edit);
    }

    @Override
    public Work work(Facts facts, boolean force) {
        Work work = file.plan(edit, facts, force);
        if (!work.changes().isEmpty()) {
            content(facts)
                    .flatMap(this::doubt)
                    .filter(LineMatches.Doubt::certain)
                    .ifPresent(doubt -> {
                        throw new PlanException(doubt.text());
                    });
        }
        return work;
    }

    /** Leaves out what {@link #work} refuses, or an earlier item may still correct. */
    @Override
    public List<String> warnings(Facts facts) {
        return content(facts)
                .flatMap(content -> doubt(content).filter(doubt -> !doubt.certain() || holdsIn(content)))
                .map(LineMatches.Doubt::text)
                .stream()
                .toList();
    }

    private Optional<TextFile> content(Facts facts) {
        Fact<FileKey, FileState> fact = FilesSource.content(file.path(), null);
        return Optional.ofNullable(facts.has(fact) ? facts.get(fact).text() : null);
    }

    private Optional<LineMatches.Doubt> doubt(TextFile content) {
        return LineMatches.doubt(edit, edit.seen(content).lines());
    }
}
