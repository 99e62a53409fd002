package dev.suil.internal.yaml;

import dev.suil.data.Written;
import dev.suil.problem.Problem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of reading a file.
 *
 * @param root the data; an empty mapping for an empty file; null if reading ended early. There may be data and
 *     problems, because reading continues after most problems
 * @param problems the problems in the file
 * @param blank whether the file has no content, not even {@code {}}. Its root is then an empty mapping
 */
public record ReadFile(@Nullable Written root, List<Problem> problems, boolean blank) {
    public ReadFile {
        problems = List.copyOf(problems);
    }

    public ReadFile(@Nullable Written root, List<Problem> problems) {
        this(root, problems, false);
    }
}
