package dev.suil.cli.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.process.ExitCode;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.secret.Age;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tier.VERIFY)
final class EditCommandTest {

    private static final FileTime LONG_AGO = FileTime.fromMillis(1_000_000_000_000L);

    private final Age.NewKey key = Age.newKey();

    @TempDir
    private Path scratch;

    private Path file;
    private String before;

    @BeforeEach
    void file() throws IOException {
        file = Files.createDirectories(scratch.resolve("site/data/nodes")).resolve("a.yaml");
        before = "# kept\nrole: web\napp:\n    password:   " + secret("old word") + "   # why\n    other: "
                + secret("other") + "\n";
        Files.writeString(file, before);
        Files.setLastModifiedTime(file, LONG_AGO);
        Files.createDirectories(scratch.resolve("run"));
    }

    @Test
    void editorThatFailsChangesNothing() throws IOException {
        SuilCommand.Result result = edit("echo 'password: !SECRET new' >\"$1\"; exit 3");

        assertThat(result.exit()).isEqualTo(ExitCode.FAILED);
        assertThat(result.err()).contains("exited with status 3", "nothing was changed");
        assertUntouched();
    }

    @Test
    void editorThatChangesNothingWritesNothing() throws IOException {
        SuilCommand.Result result = edit("touch \"$1\"");

        assertThat(result.exit()).as(result.all()).isZero();
        assertThat(result.err()).contains("nothing changed");
        assertUntouched();
    }

    @Test
    void addedSecretIsEncryptedAndOthersArePreserved() throws IOException {
        SuilCommand.Result result = edit("echo '    token: !SECRET \"fresh token\"' >>\"$1\"");

        assertThat(result.exit()).as(result.all()).isZero();
        assertThat(Files.readString(file))
                .startsWith(before + "    token: !ENC[")
                .doesNotContain("fresh", "suil edit");
        assertThat(suil("").run("decrypt", "data/nodes/a.yaml:app.token").out()).isEqualTo("fresh token");
        assertThat(result.all()).doesNotContain("fresh");
    }

    @Test
    void changedSecretIsReencryptedAndOthersArePreserved() throws IOException {
        edit("sed -i.old 's/old word/new word/' \"$1\"");

        String[] lines = before.split("\n");
        assertThat(Files.readString(file))
                .startsWith(lines[0] + "\n" + lines[1])
                .endsWith("   # why\n" + lines[4] + "\n");
        assertThat(suil("").run("decrypt", "data/nodes/a.yaml:app.password").out())
                .isEqualTo("new word");
    }

    @Test
    void plainTextIsInAPrivateFolderAndIsDeletedWithTheEditorFiles() throws IOException {
        edit("ls -ld \"$(dirname \"$1\")\" \"$1\" | cut -c1-10 >\"$HOME/modes\"; echo \"$1\" >\"$HOME/path\";"
                + " cp \"$1\" \"$1~\"; env >\"$HOME/env\"; cat \"$1\" >\"$HOME/seen\"");

        assertThat(home("modes")).isEqualTo("drwx------\n-rw-------\n");
        Path copy = Path.of(home("path").strip());
        assertThat(copy).hasFileName("a.yaml").startsWithRaw(scratch.resolve("run"));
        assertThat(home("seen")).contains("password:   !SECRET \"old word\"   # why\n");
        assertThat(home("env")).doesNotContain("AGE-SECRET-KEY", "SUIL_AGE_KEY", "SUIL_SUDO_PASSWORD");
        try (Stream<Path> left = Files.list(scratch.resolve("run"))) {
            assertThat(left).isEmpty();
        }
    }

    @Test
    void invalidEditChangesNothingAndShowsNoSecret() throws IOException {
        SuilCommand.Result result = edit("sed -i.old 's/!SECRET \"old word\"/*old/' \"$1\"");

        assertThat(result.exit()).isEqualTo(ExitCode.DATA);
        assertThat(result.err()).contains("in line 4", "nothing was changed").doesNotContain("old word");
        assertUntouched();
    }

    @Test
    void writtenFileKeepsItsMode() throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        edit("echo 'more: 1' >>\"$1\"");

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-r-----");
        try (Stream<Path> beside = Files.list(file.resolveSibling(""))) {
            assertThat(beside).containsExactly(file);
        }
    }

    @Test
    void editedTextIsKeptIfItCannotBeWritten() throws IOException {
        for (String obstacle : List.of("echo 'by: another' >>" + file, "rm -r " + file.getParent())) {
            SuilCommand.Result result =
                    edit("sed -i.old 's/old word/new word/' \"$1\"; echo \"$1\" >\"$HOME/path\"; " + obstacle);

            Path copy = Path.of(home("path").strip());
            assertThat(result.exit()).isEqualTo(ExitCode.FAILED);
            assertThat(result.err())
                    .contains("what you edited is in " + copy, "plain text")
                    .doesNotContain("new word");
            assertThat(copy).content().contains("!SECRET \"new word\"");
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(copy)))
                    .isEqualTo("rw-------");
        }
    }

    @Test
    @Tag(Tier.VERIFY)
    void nextEditAndSecretsCheckReportPlainTextLeftByAKilledEdit() throws Exception {
        Path opened = scratch.resolve("home/path");
        Files.createDirectories(scratch.resolve("home"));
        Process hold = new ProcessBuilder("mkfifo", scratch.resolve("home/hold").toString()).start();
        assertThat(hold.waitFor()).isZero();
        Process killed = suil("echo \"$1\" >\"$HOME/new\"; mv \"$HOME/new\" \"$HOME/path\"; exec cat \"$HOME/hold\"")
                .process("edit", "data/nodes/a.yaml")
                .redirectErrorStream(true)
                .redirectOutput(scratch.resolve("out").toFile())
                .start();
        List<ProcessHandle> editors = List.of();
        try {
            while (!Files.exists(opened) && killed.isAlive()) {
                Thread.onSpinWait();
            }
            assertThat(killed.isAlive())
                    .as(Files.readString(scratch.resolve("out")))
                    .isTrue();
            editors = killed.descendants().toList();
            String copy = home("path").strip();
            SuilCommand.Result meanwhile = suil("true").run("secrets", "check");
            killed.destroyForcibly().waitFor();

            SuilCommand.Result check = suil("true").run("secrets", "check");
            SuilCommand.Result json = suil("true").run("secrets", "check", "--json");
            SuilCommand.Result edit = edit("touch \"$1\"");

            assertThat(meanwhile.all()).as("a running edit is not a leftover").doesNotContain(copy);
            assertThat(check.exit()).isZero();
            assertThat(List.of(check.err(), json.out(), edit.err()))
                    .allSatisfy(
                            text -> assertThat(text).contains(copy, "suil edit").doesNotContain("old word"));
            assertThat(Path.of(copy)).exists();
        } finally {
            editors.forEach(ProcessHandle::destroyForcibly);
            killed.destroyForcibly();
        }
    }

    @Test
    void missingFileIsAUsageError() {
        assertThat(suil("true").run("edit", "data/none.yaml").exit()).isEqualTo(ExitCode.USAGE);
    }

    private void assertUntouched() throws IOException {
        assertThat(Files.readString(file)).isEqualTo(before);
        assertThat(Files.getLastModifiedTime(file)).isEqualTo(LONG_AGO);
    }

    private SuilCommand.Result edit(String script) throws IOException {
        return suil(script).run("edit", "data/nodes/a.yaml");
    }

    private SuilCommand suil(String script) {
        Path home = scratch.resolve("home");
        try {
            Path editor = Files.createDirectories(home).resolve("my editor");
            Files.writeString(editor, "#!/bin/sh\n" + script + "\n");
            Files.setPosixFilePermissions(editor, PosixFilePermissions.fromString("rwx------"));
            return SuilCommand.in(scratch.resolve("site"), home)
                    .with(Map.of(
                            "EDITOR", "sh '" + editor + "'",
                            "XDG_RUNTIME_DIR", scratch.resolve("run").toString(),
                            "SUIL_AGE_KEY", key.identity(),
                            "SUIL_SUDO_PASSWORD", "none",
                            "SUIL_AGE_RECIPIENT", key.recipient()));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private String home(String name) throws IOException {
        return Files.readString(scratch.resolve("home").resolve(name));
    }

    private String secret(String plain) {
        return SecretSyntax.BRACKETS.write(
                Age.encrypt(plain.getBytes(StandardCharsets.UTF_8), Recipients.parse(key.recipient())));
    }
}
