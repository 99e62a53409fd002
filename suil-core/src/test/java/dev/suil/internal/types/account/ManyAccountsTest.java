package dev.suil.internal.types.account;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.types.CorpusNode;
import dev.suil.internal.types.facts.Accounts;
import dev.suil.resource.Bytes;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts that save processes for many accounts give the same results as the plain way. */
@Tag(Tier.VERIFY)
class ManyAccountsTest {

    /** A directory service that ignores case, and logs its calls. */
    private static final String GETENT = """
            BEGIN { for (i = 3; i < ARGC; i++) { asked[tolower(ARGV[i])]; ARGV[i] = "" } ARGV[2] = ""; print "" >>"%s" }
            $1 in asked { print $2 }
            """;

    @TempDir
    private Path folder;

    private CorpusNode node;

    @BeforeEach
    void accounts() throws IOException {
        folder = folder.toRealPath();
        node = new CorpusNode(folder)
                .file("/etc/passwd", line("ann") + "\n" + line("bob") + "\n" + line("cleo") + "\n")
                .file("/etc/group", "staff:x:50:\n")
                .program(
                        "getent",
                        List.of("dora\t" + line("dora"), "domain users\tdomain users:x:513:"),
                        GETENT.formatted(folder.resolve("calls")));
    }

    @Test
    void keyFilesAreReadTogetherAsOneByOne() throws IOException {
        String text = "a long line ".repeat(20) + "\n";
        keys("ann", text, "rw-------");
        keys("bob", "b\n", "rw-rw----");
        keys("dora", "d\n", "rw-------");
        Files.createSymbolicLink(Files.createDirectory(folder.resolve("cleo")).resolve(".ssh"), folder);

        assertThat(files("ann", "it's", "bob", "cleo", "Dora"))
                .containsExactly(
                        new SshFiles.Content(Bytes.of(text), false, false),
                        SshFiles.Content.NONE,
                        new SshFiles.Content(Bytes.of("b\n"), true, false),
                        new SshFiles.Content(Bytes.of(""), false, true),
                        new SshFiles.Content(Bytes.of("d\n"), false, false));
    }

    @Test
    void accountsOfADirectoryAreFoundAmongMissingOnes() {
        List<Accounts.Key> keys = List.of(
                new Accounts.Key(Accounts.Kind.USER, "it's"),
                new Accounts.Key(Accounts.Kind.USER, "Dora"),
                new Accounts.Key(Accounts.Kind.GROUP, "domain users"),
                new Accounts.Key(Accounts.Kind.GROUP, "staff"));

        assertThat(node.read(Accounts.INSTANCE, keys).values())
                .extracting(Accounts.Entry::name)
                .containsExactly("", "dora", "domain users", "staff");
    }

    @Test
    void missingUsersNeedOneQuestionForEachSource() throws IOException {
        List<Accounts.Key> keys = Stream.of("x", "y", "z")
                .map(name -> new Accounts.Key(Accounts.Kind.USER, name))
                .toList();

        assertThat(files("x", "y", "z")).containsOnly(SshFiles.Content.NONE);
        assertThat(node.read(Accounts.INSTANCE, keys).values()).containsOnly(Accounts.Entry.NONE);
        assertThat(Files.readAllLines(folder.resolve("calls"))).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void newKeyFileEqualsAnEditOfAnEmptyOne(boolean exact) throws Exception {
        KeysEdit edit = new KeysEdit(List.of("old"), List.of("+a \\n %s * ", " b \u00FF", "-c"), exact);
        Files.createFile(folder.resolve("empty"));

        assertThat(edited(edit, "/dev/null")).isNotEmpty().isEqualTo(edited(edit, "empty"));
    }

    private byte[] edited(KeysEdit edit, String old) throws Exception {
        Process shell = new ProcessBuilder(
                        "sh", "-ec", "export LC_ALL=C; in=- tmp=new old=" + old + "\n" + edit.script())
                .directory(folder.toFile())
                .start();
        try (OutputStream input = shell.getOutputStream()) {
            input.write(edit.input().toArray());
        }
        assertThat(shell.waitFor()).isZero();
        return Files.readAllBytes(folder.resolve("new"));
    }

    private String line(String user) throws IOException {
        return user + ":x:" + Files.getAttribute(folder, "unix:uid") + ":50::" + folder.resolve(user) + ":/bin/sh";
    }

    private void keys(String user, String text, String mode) throws IOException {
        Path ssh = Files.createDirectories(folder.resolve(user + "/.ssh"));
        Files.setPosixFilePermissions(ssh, PosixFilePermissions.fromString("rwx------"));
        Files.setPosixFilePermissions(
                Files.writeString(ssh.resolve("authorized_keys"), text), PosixFilePermissions.fromString(mode));
    }

    private List<SshFiles.Content> files(String... users) {
        List<String> keys = Stream.of(users)
                .map(user -> SshFiles.of(user, "authorized_keys").key())
                .toList();
        return List.copyOf(node.read(SshFiles.INSTANCE, keys).values());
    }
}
