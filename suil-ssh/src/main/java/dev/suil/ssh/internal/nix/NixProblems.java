package dev.suil.ssh.internal.nix;

import dev.suil.SuilException;
import dev.suil.data.Origin;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Turns the errors of Nix into problems. */
final class NixProblems {

    private static final int NAMED = 10;

    private NixProblems() {}

    /** Converts evaluation errors to a {@code Problem}. Nix prints the cause last, after the calls that led to it. */
    static Problem ofEvaluation(@Nullable Origin place, String errors) {
        List<String> lines = new ArrayList<>(
                errors.lines().map(line -> line.replaceFirst("^ {7}", "")).toList());
        lines.removeIf(line -> line.equals("error:") || line.contains("--show-trace"));
        int cause = IntStream.range(0, lines.size())
                .filter(i -> lines.get(i).startsWith("error:"))
                .max()
                .orElse(0);
        List<String> details = new ArrayList<>(lines.stream().skip(cause + 1L).toList());
        if (details.stream().noneMatch(line -> line.strip().startsWith("at "))) {
            lines.stream()
                    .limit(cause)
                    .map(String::strip)
                    .filter(line -> line.startsWith("at /"))
                    .reduce((outer, inner) -> inner)
                    .ifPresent(details::add);
        }
        return Problem.of(
                        ProblemCode.NIXOS_EVALUATE,
                        place,
                        Messages.text("NixProblems.failed", lines.isEmpty() ? errors : lines.get(cause)))
                .withHint(details.isEmpty() ? null : String.join("\n  ", details));
    }

    /**
     * Converts a build error to a {@code Problem}, with the end of the log as its hint.
     *
     * @param message makes the message from the line that names the cause
     */
    static Problem ofBuild(Origin place, String error, UnaryOperator<String> message) {
        // Newer versions of Nix can print their steps before the cause.
        String cause = error.startsWith("error:\n") ? error.substring(error.lastIndexOf("error:")) : error;
        String[] lines = cause.replace("\n       ", "\n  ").split("\n *", 2);
        return Problem.of(ProblemCode.NIXOS_BUILD, place, message.apply(lines[0]))
                .withHint(lines.length == 2 ? lines[1] : null);
    }

    /** Throws an exception with the {@link #joined} problems, if there are any. */
    static void refuse(Collection<Problem> problems) {
        SuilException.throwIfAny(joined(problems));
    }

    /** Lists each problem once, along with the affected nodes. */
    static List<Problem> joined(Collection<Problem> problems) {
        Map<Problem, List<String>> nodes = new LinkedHashMap<>();
        problems.forEach(problem -> nodes.computeIfAbsent(problem.withNode(null), same -> new ArrayList<>())
                .add(problem.nodes()));
        List<Problem> joined = new ArrayList<>();
        nodes.forEach((problem, names) -> {
            Problem named =
                    names.size() == 1 ? problem : plus(problem, Messages.text("NixProblems.affected", first(names)));
            joined.add(named.withNodes(names.get(0), names.size() - 1));
        });
        return joined;
    }

    /** The first names of a list that may be long. */
    static String first(List<String> names) {
        return String.join(", ", names.subList(0, Math.min(NAMED, names.size())))
                + (names.size() > NAMED ? ", ..." : "");
    }

    /** Adds a line to the hint. */
    static Problem plus(Problem problem, String hint) {
        return problem.withHint(problem.hint() == null ? hint : problem.hint() + "\n  " + hint);
    }
}
