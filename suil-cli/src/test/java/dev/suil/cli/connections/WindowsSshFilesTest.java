package dev.suil.cli.connections;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Tier;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Key files and known_hosts work with a byte order mark and with CRLF. */
@Tag(Tier.VERIFY)
final class WindowsSshFilesTest {

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void loginWorksOnlyWithUtf8(String encoding, @TempDir Path folder) throws IOException {
        try (EmbeddedNode host = EmbeddedNode.start()) {
            save(host.key(), Files.readString(host.key()), Charset.forName(encoding));
            save(host.knownHosts(), Files.readString(host.knownHosts()), StandardCharsets.UTF_8);
            Files.writeString(host.knownHosts(), "# für\n", StandardCharsets.ISO_8859_1, StandardOpenOption.APPEND);
            StringBuilder node = new StringBuilder("role: r\ndeployment:\n  ssh_config_file: /dev/null\n");
            host.deployment().forEach((key, value) -> node.append("  " + key + ": " + value + "\n"));
            Path data = Files.createDirectory(folder.resolve("data"));
            Files.writeString(data.resolve("common.yaml"), "{}\n");
            Files.writeString(Files.createDirectory(data.resolve("roles")).resolve("r.yaml"), "{}\n");
            Files.writeString(Files.createDirectory(data.resolve("nodes")).resolve("a.yaml"), node);

            SuilCommand.Result result = SuilCommand.in(folder, folder).run("exec", "--all", "true");

            if (encoding.equals("UTF-8")) {
                assertThat(result.exit()).as(result.all()).isZero();
            } else {
                assertThat(result.all().replaceAll("\\s+", " "))
                        .contains(host.key().toString(), "line 1, column 1", "save the file as UTF-8");
            }
        }
    }

    private static void save(Path file, String text, Charset encoding) throws IOException {
        Files.writeString(file, "\uFEFF" + text.replace("\n", "\r\n"), encoding);
    }
}
