package dev.suil.cli.git;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the project's {@code .gitattributes} with the setting that Git has on Windows. */
@Tag(Tier.VERIFY)
final class LineEndsTest {

    private static final List<String> FILES = List.of(
            ".gitattributes",
            "docs/example/data/roles/demo.yaml",
            "docs/example/modules/releases/files/releases/hello-1.0.0.tar.gz",
            "suil-cli/bin/suil",
            "suil-cli/src/test/resources/nixos/install.sh",
            "suil-cli/src/test/resources/nodes/types/files/block.txt",
            "suil-ssh/src/main/resources/dev/suil/ssh/internal/shell/apply.sh");

    @Test
    void cloneWithAutocrlfHasTheSameBytes(@TempDir Path folder) throws IOException {
        Repository origin = Repository.in(folder.resolve("origin"));
        for (String file : FILES) {
            origin.file(file, "");
            Files.write(origin.folder().resolve(file), Files.readAllBytes(Path.of("..", file)));
        }
        origin.git("config", "core.autocrlf", "true");
        origin.commit();

        origin.git("clone", "-q", "-c", "core.autocrlf=true", ".", "../clone");

        assertThat(FILES)
                .allSatisfy(file ->
                        assertThat(folder.resolve("clone").resolve(file)).hasSameBinaryContentAs(Path.of("..", file)));
    }
}
