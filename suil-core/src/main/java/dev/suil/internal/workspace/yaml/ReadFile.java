package dev.suil.internal.workspace.yaml;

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
 */
public record ReadFile(@Nullable Written root, List<Problem> problems) {
    public ReadFile {
        problems = List.copyOf(problems);
    }
}
