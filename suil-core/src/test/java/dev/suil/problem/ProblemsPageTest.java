package dev.suil.problem;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.testing.Expected;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * {@code docs/reference/problems.md} has the comments of {@link ProblemCode}. {@code -Dsuil.rewrite} writes them, and
 * keeps each code's example and the line that links to its rule.
 */
final class ProblemsPageTest {

    private static final Path SOURCE = Path.of("src/main/java/dev/suil/problem/ProblemCode.java");
    private static final Path PAGE = Path.of("..", "docs", "reference", "problems.md");

    @Test
    void everyCodeHasAMeaningAndARemedy() throws IOException {
        String source = Files.readString(SOURCE);
        String page = Files.readString(PAGE);
        StringBuilder text = new StringBuilder(page.substring(0, page.indexOf("\n## ")));
        String subject = "";
        List<ProblemCode> codes = Stream.of(ProblemCode.values())
                .sorted(Comparator.comparing(ProblemCode::id))
                .toList();
        for (ProblemCode code : codes) {
            if (!code.id().startsWith(subject + ".")) {
                subject = code.id().substring(0, code.id().indexOf('.'));
                text.append("\n## " + subject + "\n");
            }
            String comment = comment(code, source);
            assertThat(comment)
                    .as("the comment of %s: one sentence of meaning, then what to do", code.name())
                    .matches(".+\\. .+\\.");
            String[] sentences = comment.split("(?<=\\.) ", 2);
            String old = part("(?s)\n### " + Pattern.quote(code.id()) + "\n.*?(?=\n##+ |\\z)", page);
            text.append("\n### " + code.id() + "\n\n" + sentences[0] + "\n")
                    .append(part("(?s)\n```.*```\n", old))
                    .append("\n**What to do:** " + sentences[1] + "\n")
                    .append(part("\nSee \\[.*\n", old));
        }

        if (Expected.REWRITE) {
            Files.writeString(PAGE, text);
        }
        assertThat(PAGE).as(Expected.HINT).hasContent(text.toString());
    }

    /** The first match; empty if there is none. */
    private static String part(String pattern, String text) {
        Matcher match = Pattern.compile(pattern).matcher(text);
        return match.find() ? match.group() : "";
    }

    /** The comment as one line of Markdown; empty if there is none. */
    private static String comment(ProblemCode code, String source) {
        int end = source.indexOf("*/\n    " + code.name() + ",");
        end = end < 0 ? source.indexOf("*/\n    " + code.name() + ";") : end;
        String comment = end < 0 ? "" : source.substring(source.lastIndexOf("/**", end) + "/**".length(), end);
        Matcher words = Pattern.compile("\\{@code ((?:[^{}]|\\{})+)}").matcher(comment.replaceAll("\n +\\*? ?", " "));
        return words.replaceAll("`$1`").strip();
    }
}
