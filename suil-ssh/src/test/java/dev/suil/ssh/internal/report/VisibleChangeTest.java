package dev.suil.ssh.internal.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.ssh.report.Diffs;
import dev.suil.ssh.report.Report;
import dev.suil.testing.Sample;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A report shows what differs in a file, however long its lines are. */
final class VisibleChangeTest extends TwoRevisions {

    /** No generated line has one of these. */
    private static final List<String> FOREIGN = List.of("§", "Ж", "😀", "¤");

    static IntStream seeds() {
        return IntStream.range(0, Sample.size(60, 1000)).map(one -> one + 1000 * Sample.seed());
    }

    @BeforeEach
    void workspace() throws IOException {
        both("data/common.yaml", "edition: 2");
        both("data/roles/web.yaml", "modules: [m]");
        both("data/nodes/web-01.yaml", "role: web");
        both("modules/m/module.yaml", "resources: [{file: /etc/m.conf, source: m.conf}]");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachDifferingCharacterIsShownOrAFoldSaysSo(int seed) throws IOException {
        Random random = new Random(7919L * seed);
        List<String> plain = lines(random);
        List<String> edited = new ArrayList<>(plain);
        List<String> marks = FOREIGN.subList(0, 1 + random.nextInt(FOREIGN.size()));
        for (String mark : marks) {
            int at = random.nextInt(edited.size());
            String line = edited.get(at);
            int column = line.offsetByCodePoints(0, random.nextInt(line.codePointCount(0, line.length()) + 1));
            switch (random.nextInt(4)) {
                case 0 -> edited.add(at, line.substring(0, column) + mark + line.substring(column));
                case 1 -> edited.set(at, line.substring(0, column) + mark + "\n" + line.substring(column));
                default -> edited.set(at, line.substring(0, column) + mark + line.substring(column));
            }
        }
        boolean added = random.nextBoolean();
        Report report = report(String.join("\n", added ? plain : edited), String.join("\n", added ? edited : plain));

        for (String shown : List.of(report.text(60 + random.nextInt(100), false), report.markdown(), report.html())) {
            assertThat(marks)
                    .as(shown)
                    .allMatch(mark -> shown.contains(mark)
                            || shown.replaceAll("\\s+", " ").contains("--diff full"));
        }
        assertThat(report.withDiffs(Diffs.FULL).text()).contains(marks);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void oneEditInALineIsNeverFoldedAndItsTwoLinesDiffer(int seed) throws IOException {
        Random random = new Random(7919L * seed);
        String line = line(random);
        int column = 1 + random.nextInt(line.length());
        String typed = List.of("§", " ", "\t", "\u00a0", "a", "1", ",").get(random.nextInt(7));

        String text = report(line, line.substring(0, column) + typed + line.substring(column))
                .text(10_000, false);

        assertThat(side(text, "-")).as(text).isNotEmpty().isNotEqualTo(side(text, "+"));
        assertThat(text).doesNotContain("--diff full");
        assertThat(text.lines()).allMatch(shown -> shown.length() < 300);
    }

    @Test
    void changedWordsAreHighlighted() throws IOException {
        Report report = report("listen 127.0.0.1:8080 <ssl>;", "listen 127.0.0.1:9000 <ssl>;");

        assertThat(report.html()).contains(":<mark>8080</mark> &lt;ssl&gt;;", ":<mark>9000</mark> &lt;ssl&gt;;");
        assertThat(report.text(100, true)).containsPattern("\u001b\\[[\\d;]*7[\\d;]*m9000\u001b");
        assertThat(report.text(100, false))
                .contains("+listen 127.0.0.1:9000 <ssl>;")
                .doesNotContain("\u001b");
    }

    @Test
    void whiteSpaceIsMarkedOnlyInTheLinesWhereNothingElseDiffers() throws IOException {
        assertThat(report("a = 1\nc=1", "a = 1 \nc = 2").text()).contains("+a = 1·\n", "+c = 2\n");
        assertThat(report("a = 1\nc=1", "  a = 1\nc=2").text()).contains("+  a = 1\n");
    }

    @Test
    void hugeInsertionIntoALineIsFolded() throws IOException {
        assertThat(report("allow a b;", "allow x " + "w ".repeat(200_000) + "y b;")
                        .text())
                .contains("+allow x w w ", "more characters");
    }

    @Test
    void lineThatIsReplacedHasNoHighlight() throws IOException {
        assertThat(report("PermitRootLogin yes", "MaxSessions 4").html()).doesNotContain("<mark>");
    }

    /** What a reader can tell apart: any white space looks like a gap. */
    private static String side(String text, String sign) {
        return text.lines()
                .map(String::strip)
                .filter(line -> line.startsWith(sign))
                .map(line -> line.substring(1).replaceAll("\\h+", " ").strip())
                .collect(Collectors.joining("\n"));
    }

    private static List<String> lines(Random random) {
        return IntStream.range(0, 1 + random.nextInt(30))
                .mapToObj(any -> line(random))
                .toList();
    }

    /** Words, a list without spaces, or one word like an encoded key. */
    private static String line(Random random) {
        String separator = List.of(" ", ",", "").get(random.nextInt(3));
        return random.ints(List.of(1, 8, 60, 400, 3000).get(random.nextInt(5)), 0, random.nextBoolean() ? 3 : 50_000)
                .mapToObj(number -> "w" + Integer.toString(number, 36))
                .collect(Collectors.joining(separator));
    }

    private Report report(String old, String fresh) throws IOException {
        write("old", "modules/m/files/m.conf", old);
        write("new", "modules/m/files/m.conf", fresh);
        return Report.of(diff(), "edit").withDiffs(Diffs.SHORT);
    }
}
