package dev.suil.cli.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.problem.Problem;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class DotEnvTest {

    private static final String SUDO = "SUIL_SUDO_PASSWORD";

    private final List<Problem> warnings = new ArrayList<>();

    @TempDir
    private Path workspace;

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            quoteCharacter = '`',
            value = {
                "A=b ~ b",
                "export A=b ~ b",
                "  A = b c   ~ b c",
                "A=b # comment ~ b",
                "A=b#c ~ b#c",
                "A='b # c' # comment ~ b # c",
                "A='b\\n' ~ b\\n",
                "A=\"b \\\" \\\\ \\$c\" ~ b \" \\ $c",
                "A=$NOT_SET ~ $NOT_SET",
                "A=b=c ~ b=c",
                "A= ~ ``",
                "A='' ~ ``",
                "A=# comment ~ ``",
                "\uFEFFA=b ~ b",
            })
    void lineSetsAVariable(String line, String value) throws IOException {
        assertThat(settings(line).secret("A")).isEqualTo(value);
        assertThat(settings(line.replaceFirst("A", SUDO)).raw(SUDO)).contains(value);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "   ", "# A=b", "  # A=b"})
    void emptyLinesAndCommentsAreIgnored(String line) throws IOException {
        assertThat(settings(line).secret("A")).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"A", "A b=c", "A: b", "A='b", "A=\"b", "A='b' c", "A=\"b\\\""})
    void invalidLineIsReportedOnlyWhenItIsNeededAndWithoutItsContent(String line) throws IOException {
        Settings settings = settings("# first\n" + line.replace("A", SUDO) + "\nOTHER=1");

        assertThat(settings.secret("OTHER")).isEqualTo("1");
        assertThatThrownBy(() -> settings.get(SUDO))
                .isInstanceOf(CommandException.class)
                .hasMessageStartingWith(".env:2: ")
                .hasMessageNotContaining(SUDO);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            quoteCharacter = '`',
            value = {
                "\"pw$DB\" ~ pw$DB ~ names a variable",
                "pw$HOME/x ~ pw$HOME/x ~ names a variable",
                "pw\\nb ~ pw\\nb ~ has a backslash",
                "pw #7 horse ~ pw ~ ends before a '#'",
                "op://prod/pw ~ op://prod/pw ~ a reference",
                "\"encrypted:pw\" ~ encrypted:pw ~ a reference",
                "'op://pw $DB \\n #7' ~ op://pw $DB \\n #7 ~",
                "pw$UNSET$2y$ ~ pw$UNSET$2y$ ~",
                "\"pw\\$DB \\\\ #7\" ~ pw$DB \\ #7 ~",
                "pw # of $DB \\ ~ pw ~",
                "https://pw/#7 ~ https://pw/#7 ~",
            })
    void doubtfulValueIsRefusedWithoutBeingShown(String written, String value, String doubt) throws IOException {
        Settings settings = settings("DB=1\nA=" + written + "\nUNUSED=op://a");

        if (doubt == null) {
            assertThat(settings.secret("A")).isEqualTo(value);
        } else {
            assertThatThrownBy(() -> settings.secret("A"))
                    .hasMessageContainingAll(".env:2: the value of A", doubt)
                    .hasMessageNotContaining("pw");
        }
        assertThat(warnings).isEmpty();
        assertThat(settings("DB=1\n" + SUDO + "=" + written).raw(SUDO)).contains(value);
        assertThat(warnings).hasSize(doubt == null ? 0 : 1);
    }

    @Test
    void keyFileOfThreeLinesIsRead() throws IOException {
        String key = "# created: today\n# public key: age1\nAGE-SECRET-KEY-1";
        Files.writeString(workspace.resolve(".env"), "# für\nB=für\r\nSUIL_AGE_KEY='" + key + "'\n");
        Settings settings = Settings.read(Map.of(), workspace, workspace);

        assertThat(settings.ageKeys()).containsExactly(key);
    }

    @Test
    void otherEncodingIsRefusedWithItsPlace() throws IOException {
        Files.writeString(workspace.resolve(".env"), "A=a\r\nB=für\n", StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> Settings.read(Map.of(), workspace, workspace).secret("B"))
                .hasMessage(".env:2:4: the byte 0xFC is not UTF-8 text");
    }

    @Test
    void folderSetsNothing() throws IOException {
        Files.createDirectory(workspace.resolve(".env"));

        assertThat(Settings.read(Map.of(), workspace, workspace).ageKeys()).isEmpty();
    }

    @Test
    void oversizeFileIsRefused() throws IOException {
        try (RandomAccessFile file =
                new RandomAccessFile(workspace.resolve(".env").toFile(), "rw")) {
            file.setLength(100 << 20);
        }

        assertThatThrownBy(() -> Settings.read(Map.of(), workspace, workspace))
                .hasMessage(".env is larger than 64 MiB");
    }

    private Settings settings(String text) throws IOException {
        Files.writeString(workspace.resolve(".env"), text);
        return Settings.read(Map.of("HOME", "/home/ann"), workspace, workspace).warningTo(warnings::add);
    }
}
