package dev.suil.internal.types.edit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.types.lines.TextLines;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the files of this test, a space stands for a line break, and {@code _} for a space. */
final class LineMatchesTest {

    private static final LineEdit.Search UNSTATED = new LineEdit.Search(false, LineEdit.Pick.ACTIVE);
    private static final LineEdit IN_A = new LineEdit("k=3", "^#?k=", UNSTATED, new Anchor("^\\[a\\]", null), false);

    @ParameterizedTest
    @CsvSource({
        "[a] k=1 [b] k=2, 'line 4, outside', true",
        "[a] [b] k=2, 'line 3, outside', true",
        "k=1 x k=2, 'lines 1, 3 match', true",
        "[a] k=1 #k=0 k=2, 'lines 2, 4 match', true",
        "[b] k=1 [c] k=2, 'lines 2, 4 match, in different sections', false",
        "b_{ k=1 } c_{ k=2 }, 'lines 2, 5 match, in different sections', false"
    })
    void doubtfulMatchIsReported(String file, String text, boolean refused) {
        LineMatches.Doubt doubt = LineMatches.doubt(IN_A, lines(file)).orElseThrow();

        assertThat(doubt.text()).contains(text);
        assertThat(doubt.certain()).isEqualTo(refused);
    }

    @ParameterizedTest
    @CsvSource({
        "[b] k=2 [a] k=1, [b] k=2 [a] k=3",
        "x #k=1 k=2, x #k=1 k=3",
        "[a] x, [a] k=3 x",
        "k=1 #k=2, k=3 #k=2",
        "x #k=1 #k=2, x #k=1 k=3",
        "k=1 x k=1, k=3 x k=3",
        "b_{ k=1 } c_{ k=1 }, b_{ k=1 } c_{ k=3 }"
    })
    void clearMatchIsSet(String file, String then) {
        assertThat(LineMatches.doubt(IN_A, lines(file))).isEmpty();
        assertThat(IN_A.apply(lines(file)).lines()).isEqualTo(lines(then).lines());
    }

    @ParameterizedTest
    @CsvSource({"true, k=3 k=2 #k=0", "false, k=1 k=2 k=3"})
    void firstmatchDecides(boolean first, String then) {
        LineEdit edit = new LineEdit("k=3", "^#?k=", new LineEdit.Search(false, first), Anchor.END, false);

        assertThat(LineMatches.doubt(edit, lines("k=1 k=2 #k=0"))).isEmpty();
        assertThat(edit.apply(lines("k=1 k=2 #k=0")).lines())
                .isEqualTo(lines(then).lines());
    }

    @ParameterizedTest
    @CsvSource({
        "K_no, , , A Match_a _B, A K_no Match_a _B",
        "K_no, , , A #_for_a Match_a _K_yes, A K_no #_for_a Match_a _K_yes",
        "K_no, , , #K_yes Match_a _K_yes, K_no Match_a _K_yes",
        "K_no, , , K_yes Match_a K_yes, K_no Match_a K_yes",
        "K_no, , , #_BEGIN_x A Match_a #_END_x, K_no #_BEGIN_x A Match_a #_END_x",
        "K_no, , , #_BEGIN_x A #_END_x Match_a, #_BEGIN_x A #_END_x K_no Match_a",
        "K_no, ^Z, , A Match_a, A K_no Match_a",
        "K_no, A, , A Match_a _A, A K_no Match_a _A",
        "K_no, , ^Match, A Match_a Match_b, A K_no Match_a Match_b",
        "K_no, , BOF, A Match_a K_no, K_no A Match_a K_no",
        "K_no, ^Match a, , K_yes Match_a Match_b K_yes, K_yes Match_a K_no Match_b K_yes",
        "_K_no, ^Match a, , K_yes Match_a _K_yes Match_b _K_yes, K_yes Match_a _K_no Match_b _K_yes",
        "_K_no, , , A Match_a, A Match_a _K_no",
        "K_no, EOF, , A Match_a, A Match_a K_no"
    })
    void settingOfSshdStaysInItsBlock(String written, String after, String before, String file, String then) {
        String text = written.replace('_', ' ');
        Anchor anchor = new Anchor(after, before).placing(SshdFiles.MAIN, List.of(text));
        LineEdit edit = new LineEdit(text, "^[# ]*K ", UNSTATED, anchor, false);

        assertThat(edit.apply(lines(file)).lines()).isEqualTo(lines(then).lines());
        assertThat(edit.apply(lines(then)).lines()).isEqualTo(lines(then).lines());
    }

    private static TextLines lines(String file) {
        return new TextLines(List.of(file.replace(' ', '\n').replace('_', ' ').split("\n")), "\n");
    }
}
