package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.yaml.ReadSecrets;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** yamllint accepts the YAML of the manual, and after prettier or yq it has the same data. */
@Tag(Tier.CI)
@Tag(Subject.DOCUMENTS)
@Needs(programs = {"yamllint", "prettier", "go-yq"})
final class YamlToolsTest {

    private static final String PRETTIER = "prettier --log-level warn --write '**/*.yaml'";
    private static final String YQ = "find . -name '*.yaml' -exec go-yq --inplace . {} ';'";

    @TempDir
    Path scratch;

    @ParameterizedTest
    @ValueSource(strings = {PRETTIER, YQ})
    void everyYamlBlockKeepsItsData(String tool) throws IOException {
        Path folder = Files.createDirectory(scratch.resolve("blocks"));
        String secret = AllTags.secret(scratch);
        Map<Path, Object> before = new HashMap<>();
        for (Path page : Pages.all()) {
            for (CodeBlock block : CodeBlock.in(Pages.text(page))) {
                String code = block.code().replace("!ENC ...", secret);
                Object data = data(code);
                // The examples of errors are broken on purpose.
                if (block.language().equals("yaml") && (data != null || !page.endsWith("problems.md"))) {
                    before.put(
                            Files.writeString(folder.resolve(before.size() + "-" + page.getFileName() + ".yaml"), code),
                            data);
                }
            }
        }

        lintAndRun(folder, tool);

        assertThat(before)
                .hasSizeGreaterThan(200)
                .allSatisfy((file, data) -> assertThat(data(Pages.text(file)))
                        .as("%s", file.getFileName())
                        .isEqualTo(data));
    }

    @ParameterizedTest
    @ValueSource(strings = {PRETTIER, YQ})
    void workspaceWithEveryTagResolvesToTheSameData(String tool) throws IOException {
        SuilCommand suil = AllTags.inTheExample(scratch);
        SuilCommand.Result before = suil.run("config", "--all", "--json");

        lintAndRun(suil.folder(), tool);

        assertThat(before.exit()).as(before.all()).isZero();
        assertThat(suil.run("config", "--all", "--json")).isEqualTo(before);
        assertThat(suil.run("validate").exit()).isZero();
    }

    private void lintAndRun(Path folder, String tool) throws IOException {
        Files.writeString(folder.resolve(".yamllint"), Pages.block("reference/cli.md", "extends: relaxed"));
        SuilCommand.Result result = SuilCommand.in(folder, scratch).shell("yamllint --no-warnings .\n" + tool);
        assertThat(result.exit()).as(result.all()).isZero();
    }

    /** The data without its locations; null if suil cannot read it. */
    private static Object data(String yaml) {
        ReadSecrets read = YamlReader.readSecrets(yaml.getBytes(StandardCharsets.UTF_8), "");
        return read.problems().isEmpty() ? String.valueOf(read.root()).replaceAll(":\\d+:\\d+", "") : null;
    }
}
