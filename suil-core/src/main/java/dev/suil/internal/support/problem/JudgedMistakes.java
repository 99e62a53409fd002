package dev.suil.internal.support.problem;

import dev.suil.data.Origin;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Mistakes as a command reports them: each once, and without the warnings for a line that has an error. */
public record JudgedMistakes(List<Problem> errors, List<Problem> warnings) {

    public static JudgedMistakes of(List<Mistake> mistakes) {
        ProblemCollector errors = new ProblemCollector();
        ProblemCollector warnings = new ProblemCollector();
        mistakes.forEach(mistake -> (mistake.refused() ? errors : warnings).addAll(List.of(mistake.problem())));
        List<Problem> refused = errors.list();
        return new JudgedMistakes(refused, unexplained(warnings.list(), refused));
    }

    /** The problems whose line has none of {@code errors}, and whose key none of them suggests. */
    public static List<Problem> unexplained(List<Problem> problems, List<Problem> errors) {
        Set<Origin> lines = errors.stream().flatMap(JudgedMistakes::line).collect(Collectors.toSet());
        return problems.stream()
                .filter(problem -> line(problem).noneMatch(lines::contains))
                .filter(problem -> errors.stream().noneMatch(error -> suggests(error, problem)))
                .toList();
    }

    /** If a module reads a name that does not exist, the key with the right name is not at fault. */
    private static boolean suggests(Problem error, Problem unread) {
        List<String> path = unread.path() == null ? List.of() : unread.path().segments();
        return unread.code() == ProblemCode.WORKSPACE_UNUSED_KEY
                && !path.isEmpty()
                && Messages.text("Suggest.didYouMean", path.get(path.size() - 1))
                        .equals(error.hint());
    }

    private static Stream<Origin> line(Problem problem) {
        return Stream.ofNullable(problem.place()).map(place -> new Origin(place.file(), place.line(), 0));
    }

    /** For the commands that only show data, and warn of the errors too. */
    public List<Problem> all() {
        return Stream.concat(errors.stream(), warnings.stream()).toList();
    }
}
