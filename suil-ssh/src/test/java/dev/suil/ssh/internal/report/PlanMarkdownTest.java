package dev.suil.ssh.internal.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.Run;
import dev.suil.internal.json.RunJson;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.support.problem.StoredFormat;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.internal.stored.ReviewedPlan;
import dev.suil.ssh.internal.stored.StoredNode;
import dev.suil.ssh.internal.stored.StoredPlan;
import dev.suil.ssh.report.Diffs;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests plans that exceed GitHub's limit for a job summary. */
final class PlanMarkdownTest {

    @Test
    void hugeDiffIsLeftOutAndTheSmallOnesStay() {
        String text = markdown(List.of(node(1, "/a", "ü".repeat(600_000)), node(2, "/b", "small")));

        assertThat(text)
                .startsWith("### Plan for all nodes: 2 nodes would change\n\n**This report is too long")
                .contains("Not shown: 1 diff.", "+1 line (diff not shown)", "+small\n    ```");
    }

    @Test
    void manyDiffsFillThePageAndEveryNodeKeepsItsRows() {
        String text = markdown(IntStream.range(0, 100)
                .mapToObj(i -> node(i, "/a", i + "x".repeat(2000)))
                .toList());

        long shown = text.lines().filter("    ```diff"::equals).count();
        assertThat(shown).isGreaterThan(20);
        assertThat(text).contains("Not shown: " + (100 - shown) + " diffs.", "**web-99**");
    }

    @Test
    void rowsThatDoNotFitAreCutAfterALineAndTheMissingNodesAreNamed() {
        String text = markdown(IntStream.range(0, 1000)
                .mapToObj(i -> node(i, "/" + i + "€".repeat(1000), "x"))
                .toList());

        long shown =
                text.lines().filter(line -> line.startsWith("  - `~ file ")).count();
        assertThat(shown).isGreaterThan(15);
        assertThat(text)
                .contains("1000 nodes would change", "missing for " + (1000 - shown) + " nodes: web-" + shown + ", ")
                .doesNotContain("\uFFFD")
                .endsWith("\n");
    }

    @Test
    void planThatFitsIsWhole() {
        assertThat(markdown(List.of(node(1, "/a", "x".repeat(59_000))))).doesNotContain("too long", "not shown");
    }

    @Test
    void nodeNameIsNoLink() {
        ChangeReport report = new ChangeReport("x", List.of("www.example.com, db"), List.of());
        assertThat(ReportMarkdown.of(report)).contains("`www.example.com`, db");
    }

    private static String markdown(List<StoredNode> nodes) {
        SavedPlan plan = new ReviewedPlan(
                new StoredPlan(
                        RunJson.of(Run.all()),
                        null,
                        false,
                        List.of(),
                        false,
                        "now",
                        nodes,
                        List.of(),
                        StoredFormat.NUMBER,
                        StoredFormat.VERSION,
                        false,
                        List.of(),
                        List.of(),
                        Map.of()),
                Map.of());
        String text = ReportMarkdown.of(PlanReport.of(StoredPlan.of(plan), Layout.of(null, 80, Diffs.FULL, false)));
        assertThat(text.getBytes(StandardCharsets.UTF_8).length).isLessThan(60_000);
        return text;
    }

    private static StoredNode node(int number, String path, String line) {
        ChangeRow change = ChangeRow.of("content", null, null, "@@ -0,0 +1 @@\n+" + line + "\n");
        StoredNode.Resource file =
                new StoredNode.Resource("web", "file " + path, null, List.of(change), List.of(), false, null, null);
        return new StoredNode(
                "web-" + number,
                "main",
                "would change",
                null,
                List.of(),
                List.of(file),
                List.of(),
                List.of(),
                List.of(),
                null,
                null);
    }
}
