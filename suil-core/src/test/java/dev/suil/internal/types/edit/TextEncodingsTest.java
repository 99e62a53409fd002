package dev.suil.internal.types.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.types.lines.FileEdit;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.resource.Bytes;
import dev.suil.resource.Facts;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Edits of files as people save them. */
final class TextEncodingsTest {

    private static final FileEdit LISTEN = line("Listen 81", "^Listen ");

    private static LineEdit line(String text, String match) {
        return new LineEdit(text, match, LineEdit.Search.LAST, Anchor.END, false);
    }

    private static String edited(FileEdit edit, String old) {
        Bytes once = edit.apply(Bytes.of(old));
        assertThat(edit.apply(once)).isEqualTo(once);
        return new String(once.toArray(), StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            [äö];_;Müller Jörg;Müller J_rg
            [“”];";“a” – b;"a" – b
            K.ln;Bonn;Köln;Bonn
            M[uü]ller;Meier;Müller;Meier
            ^x(.)é+$;\\1;x😀éé;😀
            [[:upper:]][[:lower:]]+;x;Ärger;x
            [^[:print:]];?;ä😀;ä😀
            """)
    void expressionsMatchCharacters(String match, String text, String old, String then) {
        assertThat(edited(new ReplaceEdit(match, text, null, null), old + "\n")).isEqualTo(then + "\n");
    }

    @Test
    void bytesThatAreNoUtf8CountAloneAndStay() {
        Bytes latin = Bytes.of("Köln ü\n".getBytes(StandardCharsets.ISO_8859_1));

        assertThat(new ReplaceEdit("K.ln", "Bonn", null, null).apply(latin))
                .isEqualTo(Bytes.of("Bonn ü\n".getBytes(StandardCharsets.ISO_8859_1)));
    }

    @Test
    void matchNeedsOneDotForEachCharacterOfItsText() {
        assertThat(edited(line("city=Köln", "^city=K.ln"), "city=Köln\n")).isEqualTo("city=Köln\n");
        assertThatThrownBy(() -> line("city=Köln", "^city=K..ln")).hasMessageContaining("must also match text");
    }

    @Test
    void byteOrderMarkStaysInFront() {
        FileEdit top = new LineEdit("a", null, LineEdit.Search.LAST, new Anchor(null, Anchor.TOP), false);

        assertThat(edited(LISTEN, "\uFEFFListen 80\r\nb\r\n")).isEqualTo("\uFEFFListen 81\r\nb\r\n");
        assertThat(edited(top, "\uFEFFb\n")).isEqualTo("\uFEFFa\nb\n");
    }

    @Test
    void mixedEndingsAreNotMatchedAndStay() {
        assertThat(edited(LISTEN, "Listen 80\r\nb\n")).isEqualTo("Listen 81\r\nb\n");
        FileEdit block = new BlockEdit("{mark}", Bytes.of("x"), new Anchor("^Listen 80$", null), false, false);

        assertThat(edited(block, "\r\n\nListen 80\r\n\nb\r\n")).isEqualTo("\r\n\nListen 80\r\nBEGIN\nx\nEND\n\nb\r\n");
    }

    @Test
    void fileWithOnlyCarriageReturnsIsRefused() {
        FileState file = Attributes.ANY.predict(FileState.Type.FILE, FileState.ABSENT, "0644");
        Facts facts = Facts.of(FilesSource.predict("/a", file.withContent(Bytes.of("Listen 80\rb\r"))));

        assertThatExceptionOfType(PlanException.class)
                .isThrownBy(() -> new EditedFile("/a", false, null, false).plan(LISTEN, facts, false))
                .withMessageContaining("CR alone");
    }

    @Test
    void repeatedGroupMatchesTheLongestLine() {
        String old = "hosts = " + "1,".repeat(FilesSource.CONTENT_LIMIT / 2) + "\n";

        assertThat(edited(line("hosts = 2", "^hosts = ([0-9]|,)*$"), old)).isEqualTo("hosts = 2\n");
        assertThat(edited(new ReplaceEdit("= ([0-9]|,)+$", "off", null, null), old))
                .isEqualTo("hosts off\n");
    }

    private static String planned(FileEdit edit, String old) {
        FileState file = Attributes.ANY.predict(FileState.Type.FILE, FileState.ABSENT, "0644");
        Facts facts = Facts.of(FilesSource.predict("/a", file.withContent(Bytes.of(old))));
        Facts then = facts.with(new EditedFile("/a", false, null, false)
                .plan(edit, facts, false)
                .predicted());
        return new String(
                then.get(FilesSource.content("/a", null)).bytes().orElseThrow().toArray(), StandardCharsets.UTF_8);
    }

    private static ReplaceEdit removing(String match) {
        return new ReplaceEdit(match, "", null, null);
    }

    @Test
    void expressionThatNamesTheByteOrderMarkSeesIt() {
        assertThat(planned(removing("^\uFEFF"), "\uFEFFa\nb\n")).isEqualTo("a\nb\n");
        assertThat(planned(removing("^(\uFEFF)?"), "\uFEFFa\r\nb\r\n")).isEqualTo("a\r\nb\r\n");
        assertThat(planned(removing("\uFEFF"), "\uFEFFa\r\nb\n")).isEqualTo("a\r\nb\n");
        assertThat(planned(line("\uFEFFa=2", "^\uFEFFa="), "\uFEFFa=1\nb\n")).isEqualTo("\uFEFFa=2\nb\n");
        assertThat(planned(new LineRewrite("^\uFEFF(.*)", "\\1", false), "\uFEFFa\n"))
                .isEqualTo("a\n");
        assertThat(planned(new ReplaceEdit("a", "b", "^\uFEFF", null), "\uFEFFa\na\n"))
                .isEqualTo("\uFEFFa\nb\n");
        assertThat(planned(
                        new BlockEdit("{mark}", Bytes.of("x"), new Anchor("^\uFEFF", null), false, false),
                        "\uFEFFa\nb\n"))
                .isEqualTo("\uFEFFa\nBEGIN\nx\nEND\nb\n");
    }

    @Test
    void expressionThatNamesControlCharactersSeesStrayCarriageReturns() {
        assertThat(planned(removing("[[:cntrl:]]$"), "a\r\nb\n")).isEqualTo("a\nb\n");
        assertThat(planned(removing("[[:cntrl:]]*$"), "\uFEFFa\r\nb\n")).isEqualTo("\uFEFFa\nb\n");
        assertThat(planned(new ReplaceEdit("[[:cntrl:]]", "", "^a$", null), "a\r\nb\r\nc\n"))
                .isEqualTo("a\r\nb\nc\n");
        assertThat(planned(new ReplaceEdit("[[:cntrl:]]", "\n", null, null), "a\rb"))
                .isEqualTo("a\nb\n");
        assertThat(planned(new LineEdit(null, "^[[:cntrl:]]$", LineEdit.Search.LAST, Anchor.END, true), "a\r\n\r\nb\n"))
                .isEqualTo("a\r\nb\n");
    }

    @Test
    void otherExpressionsLeaveTheMarkAndTheLineEnds() {
        String mixed = "\uFEFFa \r\nb\n";

        assertThat(planned(removing("[^[:print:]]+"), mixed)).isEqualTo(mixed);
        assertThat(planned(removing("[[:space:]]+$"), mixed)).isEqualTo("\uFEFFa\r\nb\n");
        assertThat(planned(new ReplaceEdit("^a[^[:cntrl:]\uFEFF]$", "c", null, null), mixed))
                .isEqualTo("\uFEFFc\r\nb\n");
        assertThat(planned(line("a=2", "^(\uFEFF)?a"), mixed)).isEqualTo("\uFEFFa=2\r\nb\n");
        assertThat(planned(removing("[[:cntrl:]]"), "a\t\r\nb\r\n")).isEqualTo("a\r\nb\r\n");
    }

    @Test
    void asciiFilesWithEitherLineEndAreEdited() {
        assertThat(planned(LISTEN, "Listen 80\nb\rc\n")).isEqualTo("Listen 81\nb\rc\n");
        assertThat(planned(LISTEN, "Listen 80\r\nb\r\n")).isEqualTo("Listen 81\r\nb\r\n");
        assertThat(planned(new ReplaceEdit("[[:upper:]][[:lower:]]+ .", "x", null, null), "Listen 80\n"))
                .isEqualTo("x0\n");
    }
}
