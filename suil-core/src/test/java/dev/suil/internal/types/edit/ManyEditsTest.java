package dev.suil.internal.types.edit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.plan.ContentDiff;
import dev.suil.internal.types.lines.AccessFiles;
import dev.suil.internal.types.lines.FileEdit;
import dev.suil.internal.types.lines.LineSearch;
import dev.suil.internal.types.lines.TextChange;
import dev.suil.internal.types.lines.TextFile;
import dev.suil.internal.types.lines.TextLines;
import dev.suil.resource.Bytes;
import dev.suil.testing.RandomText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Edits share the parsed file, skip most of its lines, and are compared only near their place. None of that may show. */
final class ManyEditsTest {
    private final Random random = new Random(1);

    @Test
    void sharedFileAndItsDiffsEqualThoseOfAFreshRead() {
        int changes = 0;
        for (int round = 0; round < 120; round++) {
            int kinds = List.of(2, 6, 300).get(round % 3);
            String odd = List.of("", "", "", "ü", "\uFEFF", "x\r\n", "x\n").get(round % 7);
            TextFile file =
                    new TextFile(Bytes.of(odd + String.join(round % 5 == 0 ? "\r\n" : "\n", lines(300, kinds))));
            for (int step = 0; step < 25; step++) {
                FileEdit edit = edit(kinds);
                TextFile edited = edit.apply(file);
                TextFile fresh = new TextFile(
                        Bytes.of(edit.apply(Bytes.of(file.bytes().toArray())).toArray()));
                assertThat(edited.bytes().toArray())
                        .as("%s", edit)
                        .isEqualTo(fresh.bytes().toArray());
                assertThat(edited.lines()).isEqualTo(fresh.lines());
                assertThat(edited.isRegular()).isEqualTo(fresh.isRegular());
                TextChange change = new TextChange(file, edited);
                assertThat(ContentDiff.of(change)).hasToString(ContentDiff.whole(change.view()));
                changes += edited.bytes().equals(file.bytes()) ? 0 : 1;
                file = edited;
            }
        }
        assertThat(changes).isGreaterThan(1000);
    }

    @Test
    void chunksBehaveLikeOneList() {
        List<String> plain = new ArrayList<>();
        TextLines file = new TextLines(plain, "\n");
        for (int step = 0; step < 1000; step++) {
            int from = random.nextInt(plain.size() + 1);
            int to = Math.min(plain.size(), from + random.nextInt(step % 9 == 0 ? 200 : 3));
            List<String> put = lines(step % 7 == 0 ? 150 : 2, 400);
            assertThat(file.part(from, to).lines()).isEqualTo(plain.subList(from, to));
            file = step % 2 == 0
                    ? file.replace(from, to, put)
                    : file.editPart(from, to, old -> new TextLines(put, "\n"));
            plain.subList(from, to).clear();
            plain.addAll(from, put);
            String line = line(400);
            assertThat(file.lines()).isEqualTo(plain);
            assertThat(file.first(0, LineSearch.equalTo(line))).isEqualTo(plain.indexOf(line));
            assertThat(file.last(LineSearch.equalTo(line))).isEqualTo(plain.lastIndexOf(line));
            assertThat(file.marked(AccessFiles.mark(line))).hasSize(Collections.frequency(plain, line));
            assertThat(file.without(LineSearch.containing("k12")).lines())
                    .isEqualTo(
                            plain.stream().filter(one -> !one.contains("k12")).toList());
        }
    }

    @Test
    void searchByRequiredTextFindsWhatTheExpressionFinds() {
        List<String> lines = Stream.generate(() -> RandomText.of(random, 6, "a", "b", "ab", ".", "ü", " "))
                .limit(200)
                .toList();
        TextLines file = new TextLines(lines.stream().map(TextLines::bytesOf).toList(), "\n");
        for (int round = 0; round < 2000; round++) {
            String text = RandomText.of(
                    random, 5, "a", "b", "ab", "a?", "b*", "b+", "a{0,2}", "\\.", "\\.?", ".", "ü", "ü?", "|", "^", "$",
                    "(ab)?", "(a|b)", "[ab]*", " ");
            assertThat(file.count(Ere.finding("match", text)))
                    .as(text)
                    .isEqualTo(lines.stream()
                            .filter(Ere.compile("match", text).asPredicate())
                            .count());
        }
    }

    @Test
    void editOfALongFileHasADiff() {
        TextFile file = new TextFile(Bytes.of("old\n".repeat(9000)));
        TextFile edited = new LineEdit("new", null, LineEdit.Search.LAST, Anchor.END, false).apply(file);
        assertThat(ContentDiff.of(new TextChange(file, edited)))
                .hasToString("@@ -8998,3 +8998,4 @@\n old\n old\n old\n+new\n");
    }

    private FileEdit edit(int kinds) {
        String key = "k" + random.nextInt(kinds) + " = ";
        LineEdit.Search search = new LineEdit.Search(random.nextBoolean(), random.nextBoolean());
        Anchor anchor = List.of(Anchor.END, new Anchor(null, Anchor.TOP), new Anchor("^k1", null))
                .get(random.nextInt(3));
        LineEdit set = new LineEdit(key + random.nextInt(2), key, search, anchor, false);
        return switch (random.nextInt(8)) {
            case 0 -> new LineEdit(key + 0, null, search, Anchor.END, true);
            case 1 -> new SectionEdit(new IniSection("s" + random.nextInt(3)), set, false);
            case 2 -> new ReplaceEdit(key + 1, key + 0, "k0", null);
            case 3, 4 -> new BlockEdit("# {mark}", Bytes.of(String.join("\n", lines(5, kinds))), anchor, true, false);
            default -> set;
        };
    }

    private List<String> lines(int most, int kinds) {
        return Stream.generate(() -> line(kinds))
                .limit(random.nextInt(most + 1))
                .toList();
    }

    private String line(int kinds) {
        return random.nextInt(80) == 0 ? "[s1]" : "k" + random.nextInt(kinds) + " = 0";
    }
}
