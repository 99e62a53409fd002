package dev.suil.internal.yaml;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the problems in a file, and tracks the key path being read. */
final class FileProblems {

    private static final int MAX_PROBLEMS = 1000;

    private final List<Problem> found = new ArrayList<>();
    private final List<String> path = new ArrayList<>();

    /** Adds {@code key} to the path of all problems until {@link #leave}. */
    void enter(String key) {
        path.add(key);
    }

    void leave() {
        path.remove(path.size() - 1);
    }

    /** Adds a problem at the current path. */
    void add(Problem problem) {
        if (found.size() == MAX_PROBLEMS) {
            throw new GiveUp(Problem.of(
                            ProblemCode.YAML_LIMIT,
                            problem.place(),
                            Messages.text("FileProblems.tooMany", MAX_PROBLEMS))
                    .withHint(Messages.text("FileProblems.tooManyHint")));
        }
        found.add(problem.withPath(path()));
    }

    void add(ProblemCode code, Origin place, String message, @Nullable String hint) {
        add(Problem.of(code, place, message).withHint(hint));
    }

    /** Adds a problem with {@code key} under the current path. */
    void addAt(String key, Problem problem) {
        enter(key);
        add(problem);
        leave();
    }

    /** Adds the problem that stopped the reader, without changing its path. */
    void addLast(Problem problem) {
        found.add(problem);
    }

    @Nullable
    KeyPath path() {
        return path.isEmpty() ? null : new KeyPath(path);
    }

    List<Problem> list() {
        return found;
    }
}
