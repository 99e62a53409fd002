package dev.suil.internal.support.problem;

import dev.suil.data.Origin;
import dev.suil.problem.Problem;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Mistakes as a command reports them: each once, and without the warnings for a line that has an error. */
public record Verdict(List<Problem> errors, List<Problem> warnings) {

    public static Verdict of(List<Mistake> mistakes) {
        ProblemCollector errors = new ProblemCollector();
        ProblemCollector warnings = new ProblemCollector();
        mistakes.forEach(mistake -> (mistake.refused() ? errors : warnings).addAll(List.of(mistake.problem())));
        List<Problem> refused = errors.list();
        return new Verdict(refused, unexplained(warnings.list(), refused));
    }

    /** The problems whose line has none of {@code errors}. */
    public static List<Problem> unexplained(List<Problem> problems, List<Problem> errors) {
        Set<Origin> lines = errors.stream().flatMap(Verdict::line).collect(Collectors.toSet());
        return problems.stream()
                .filter(problem -> line(problem).noneMatch(lines::contains))
                .toList();
    }

    private static Stream<Origin> line(Problem problem) {
        return Stream.ofNullable(problem.place()).map(place -> new Origin(place.file(), place.line(), 0));
    }

    /** For the commands that only show data, and warn of the errors too. */
    public List<Problem> all() {
        return Stream.concat(errors.stream(), warnings.stream()).toList();
    }
}
