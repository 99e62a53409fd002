package dev.suil.internal.types.edit;

import dev.suil.internal.types.lines.LineSearch;
import dev.suil.internal.types.lines.TextFile;
import dev.suil.internal.types.lines.TextLines;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The edit of a {@code line}, which searches the lines that it changes. */
public interface OneLineEdit extends DeclaredEdit {
    @Nullable
    String text();

    @Nullable
    String match();

    LineEdit.Search search();

    /** Tests whether the edit is about a line. */
    default Predicate<String> finding() {
        String match = match();
        return match == null
                ? LineSearch.equalTo(TextLines.bytesOf(Objects.requireNonNull(text())))
                : search().matching(match);
    }

    @Override
    default TextFile seen(TextFile file) {
        if (file.isPlain()) {
            return file;
        }
        String match = match();
        TextFile shown = match == null || search().plain()
                ? file.showing(
                        Objects.requireNonNull(match == null ? text() : match).indexOf(Ere.MARK) >= 0, false)
                : Ere.seen(match, file);
        return Ere.ifFoundMore(shown, file, finding());
    }
}
