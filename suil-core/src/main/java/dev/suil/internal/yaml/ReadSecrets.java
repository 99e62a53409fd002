package dev.suil.internal.yaml;

import dev.suil.data.Written;
import dev.suil.problem.Problem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The secrets in a file.
 *
 * @param text the text of the file, without its byte order mark; empty if it cannot be read
 * @param root the data; null if reading ended early
 * @param spans the secrets in order of appearance; only complete if the file has no problems
 * @param problems the problems in the file
 */
public record ReadSecrets(String text, @Nullable Written root, List<SecretSpan> spans, List<Problem> problems) {

    public ReadSecrets {
        spans = List.copyOf(spans);
        problems = List.copyOf(problems);
    }

    /** Shows only the number of secrets, never their values. */
    @Override
    public String toString() {
        return spans.size() + " secrets, " + problems.size() + " problems";
    }
}
