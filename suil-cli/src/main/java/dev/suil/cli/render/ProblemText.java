package dev.suil.cli.render;

import dev.suil.data.Origin;
import dev.suil.internal.support.problem.TerminalSanitizer;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.ssh.internal.report.text.Colours;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Formats problems as text: {@code file:line:column: path: message}, the source line with a caret, a related location
 * with its line, and what to do.
 */
public final class ProblemText {

    private final SourceLines lines;
    private final Colours colours;

    /**
     * @param workspace the folder that the problems' file paths are relative to; null if there is none
     * @param colours for the stream that the text is printed on
     * @param columns the width of that stream
     */
    public ProblemText(@Nullable Path workspace, Colours colours, IntSupplier columns) {
        this.lines = new SourceLines(workspace, columns);
        this.colours = colours;
    }

    /** Formats {@code problems}, with a count if there are several, and the command that explains a code. */
    public String of(List<Problem> problems) {
        StringBuilder text = new StringBuilder();
        for (Problem problem : problems) {
            add(text, "", problem);
        }
        if (problems.size() > 1) {
            text.append(problems.size()).append(" problems\n");
        }
        List<String> codes =
                problems.stream().map(problem -> problem.code().id()).distinct().toList();
        if (!codes.isEmpty()) {
            String help = codes.size() == 1
                    ? Messages.text("ProblemText.helpForCode", codes.get(0))
                    : Messages.text("ProblemText.helpForFirstCode", codes.get(0));
            text.append(colours.faint(help)).append('\n');
        }
        return text.toString();
    }

    /** Formats warnings. */
    public String warnings(List<Problem> warnings) {
        StringBuilder text = new StringBuilder();
        for (Problem warning : warnings) {
            add(text, "warning: ", warning);
        }
        return text.toString();
    }

    private void add(StringBuilder text, String prefix, Problem problem) {
        Origin place = problem.place();
        boolean shown = !holdsPassword(problem);
        if (place != null) {
            text.append(colours.heading(TerminalSanitizer.inLine(place.toString())))
                    .append(": ");
        }
        text.append(prefix);
        if (problem.path() != null && !problem.path().isRoot()) {
            text.append(TerminalSanitizer.inLine(problem.path().toString())).append(": ");
        }
        text.append(TerminalSanitizer.inLine(problem.message()))
                .append(colours.faint(" [" + problem.code().id() + "]"))
                .append('\n');
        if (place != null && shown) {
            text.append(lines.excerpt(place, colours));
        }
        Origin other = problem.other();
        if (other != null) {
            text.append("  " + Messages.text("Problem.seeAlso") + " ")
                    .append(TerminalSanitizer.inLine(other.toString()))
                    .append('\n');
            if (shown) {
                text.append(lines.excerpt(other, colours));
            }
        }
        if (problem.node() != null) {
            text.append("  ")
                    .append(Messages.text("ProblemText.forNode", TerminalSanitizer.inLine(problem.nodes())))
                    .append('\n');
        }
        if (problem.hint() != null) {
            // The hint can be the output of a program, such as a build log.
            for (String line : problem.hint().split("\n {0,2}")) {
                text.append("  ").append(TerminalSanitizer.inLine(line)).append('\n');
            }
        }
    }

    /** Whether a problem's source line may contain a plain-text password, which must not be copied into a build log. */
    private static boolean holdsPassword(Problem problem) {
        return problem.code() == ProblemCode.SECRET_PLAIN
                || (problem.path() != null && problem.path().toString().contains("password"));
    }
}
