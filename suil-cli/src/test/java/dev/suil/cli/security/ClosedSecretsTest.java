package dev.suil.cli.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.suil.cli.testing.PruningHost;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.secret.Age;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A secret reaches no file that all can read, and an address with one is stored nowhere. */
@Tag(Tier.CI)
@Tag(Subject.SECURITY)
final class ClosedSecretsTest extends PruningHost {

    private static final String SECRET = "tr0ub4dor";

    @BeforeEach
    void encrypt() throws IOException {
        Age.NewKey key = Age.newKey();
        write(".env", "SUIL_AGE_KEY=" + key.identity() + "\nSUIL_AGE_RECIPIENT=" + key.recipient());
        String encrypted =
                SuilCommand.in(workspace(), folder).run("encrypt", SECRET).out();
        write("data/roles/web.yaml", "modules: [m]\nm:\n  secret: " + encrypted);
    }

    private Path found(String text, String mode) throws IOException {
        Path file = Files.writeString(host.resolve("conf"), text);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"file: HOST/conf, content", "line: HOST/conf, match: ^pw=, text", "block: HOST/conf, content"})
    void openFileGetsNoSecretUntilAnItemStatesItsMode(String kind) throws IOException {
        Path file = found("a=1\n", "rw-r--r--");
        String item = "{" + kind + ": 'pw={{ secret }}'}";
        resources("{file: HOST/first, content: a}", item);

        assertThat(suil(1, "apply --all --confirm")).contains("every user of the host can read HOST/conf");
        assertThat(file).hasContent("a=1");
        assertThat(host.resolve("first")).doesNotExist();

        resources(item, "{command: 'false', creates: HOST/never}", "{file: HOST/conf, mode: '0640'}");
        assertThat(suil(1, "apply --all --confirm")).contains("before this one");
        assertThat(file).hasContent("a=1");

        resources("{file: HOST/conf, mode: '0640'}", item);
        apply();
        assertThat(file).content().contains(SECRET);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oldModeReturnsOnlyWithTheOldContent(boolean editedByHand) throws IOException {
        Path file = found("pw=x\n", "rw-r--r--");
        resources("{file: HOST/conf, mode: '0640'}", "{line: HOST/conf, match: ^pw=, text: 'pw={{ secret }}'}");
        apply();
        if (editedByHand) {
            Files.writeString(file, Files.readString(file).strip() + " # mine\n");
        }
        resources();

        prune();

        assertThat(Files.readString(file).contains(SECRET)).isEqualTo(editedByHand);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo(editedByHand ? "rw-r-----" : "rw-r--r--");
    }

    @Test
    void fileInAPrivateFolderNeedsNoMode() throws IOException {
        Path closed = Files.createDirectory(host.resolve("closed"));
        Files.setPosixFilePermissions(closed, PosixFilePermissions.fromString("rwx------"));
        Path file = Files.move(found("a=1\n", "rw-r--r--"), closed.resolve("conf"));
        resources("{line: HOST/closed/conf, match: ^pw=, text: 'pw={{ secret }}'}");

        apply();

        assertThat(file).content().contains(SECRET);
    }

    @Test
    void privateFileNeedsNoMode() throws IOException {
        Path file = found("a=1\n", "rw-r-----");
        resources("{line: HOST/conf, match: ^pw=, text: 'pw={{ secret }}'}");

        apply();

        assertThat(file).content().contains(SECRET);
    }

    @Test
    void fileThatAnEarlierStepBringsIsCheckedAtItsStep() throws IOException {
        resources(
                "{command: 'echo a=1 >HOST/conf; chmod 644 HOST/conf', creates: HOST/conf}",
                "{line: HOST/conf, match: ^pw=, text: 'pw={{ secret }}'}");

        assertThat(suil(1, "apply --all --confirm")).contains("every user of the host can read HOST/conf");
        assertThat(host.resolve("conf")).hasContent("a=1");
    }

    @Test
    void secretThatIsOpenAlreadyFailsAfterAllElse() throws IOException {
        found("pw=" + SECRET + "\n", "rw-r--r--");
        resources("{line: HOST/conf, match: ^pw=, text: 'pw={{ secret }}'}", "{file: HOST/later, content: a}");

        assertThat(suil(1, "apply --all --confirm")).contains("HOST/conf has a secret");
        assertThat(host.resolve("later")).exists();
    }

    @ParameterizedTest
    @ValueSource(strings = {"archive: HOST/www, format: tar", "file: HOST/www"})
    @Needs(programs = {"curl", "tar"})
    void tokenOfAnAddressIsStoredNowhere(String item) throws Exception {
        Files.writeString(folder.resolve("page"), "hello");
        Process tar = new ProcessBuilder("tar", "cf", "-", "page")
                .directory(folder.toFile())
                .start();
        byte[] archive = tar.getInputStream().readAllBytes();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            boolean known = exchange.getRequestURI().toString().endsWith("?token=" + SECRET);
            exchange.sendResponseHeaders(known ? 200 : 403, archive.length);
            exchange.getResponseBody().write(archive);
            exchange.close();
        });
        server.start();
        try {
            resources("{%s, url: 'http://127.0.0.1:%d/a?token={{ secret }}'}"
                    .formatted(item, server.getAddress().getPort()));
            String output = suil(0, "apply --all --dry-run -v --out plan.json") + suil(0, "apply --all --confirm -v");

            assertThat(output).doesNotContain(SECRET);
            assertThat(host.resolve("www")).exists();
            assertThat(apply()).contains("nothing to do");
        } finally {
            server.stop(0);
        }
        try (Stream<Path> files = Files.walk(folder)) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(file -> assertThat(file)
                            .content(StandardCharsets.ISO_8859_1)
                            .doesNotContain(SECRET));
        }
    }
}
