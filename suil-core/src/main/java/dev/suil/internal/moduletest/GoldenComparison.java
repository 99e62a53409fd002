package dev.suil.internal.moduletest;

import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares a case with its section of a golden file. A plan must be equal, line by line. */
final class GoldenComparison {

    private GoldenComparison() {}

    /** @param resources the ids of what the module declares */
    static boolean agree(String wanted, String came, Set<String> resources) {
        List<String> lines = lines(came);
        return code(lines.get(0)).isEmpty()
                ? lines(wanted).equals(lines)
                : sameProblems(problems(lines(wanted)), problems(lines), resources);
    }

    private static List<String> lines(String text) {
        return List.of(text.stripTrailing().split("\n", -1));
    }

    /** The words of a message are not part of a test, so only its code and the resources that it names count. */
    private static boolean sameProblems(List<String> wanted, List<String> came, Set<String> resources) {
        return wanted.size() == came.size()
                && IntStream.range(0, came.size()).allMatch(i -> {
                    Set<String> before = named(wanted.get(i), resources);
                    Set<String> now = named(came.get(i), resources);
                    return code(wanted.get(i)).equals(code(came.get(i)))
                            && (before.isEmpty() || now.isEmpty() || before.equals(now));
                });
    }

    /** A message can have several lines. */
    private static List<String> problems(List<String> lines) {
        List<String> problems = new ArrayList<>();
        for (String line : lines) {
            boolean continues = !problems.isEmpty() && code(line).isEmpty();
            problems.add(continues ? problems.remove(problems.size() - 1) + "\n" + line : line);
        }
        return problems;
    }

    /** Empty if the text does not start a problem. */
    private static String code(String text) {
        return Stream.of(ProblemCode.values())
                .map(ProblemCode::id)
                .filter(id -> text.startsWith(id + ": "))
                .findFirst()
                .orElse("");
    }

    private static Set<String> named(String problem, Set<String> resources) {
        return resources.stream()
                .filter(id -> Pattern.compile(Pattern.quote(id) + "([\\s:,;']|$)")
                        .matcher(problem)
                        .find())
                .collect(Collectors.toSet());
    }
}
