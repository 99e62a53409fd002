package dev.suil.internal.types.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.suil.internal.types.base.Attributes;
import dev.suil.internal.types.base.FileEdit;
import dev.suil.internal.types.base.FileState;
import dev.suil.internal.types.base.FilesSource;
import dev.suil.resource.Bytes;
import dev.suil.resource.Facts;
import dev.suil.resource.PlanException;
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
    void aDotForEachByteStillFindsItsOwnLine() {
        assertThat(edited(line("city=Köln", "^city=K..ln"), "city=Köln\n")).isEqualTo("city=Köln\n");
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
}
