package dev.suil.cli.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.WorkspaceSecrets;
import dev.suil.cli.documents.FollowedPage;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code validate --strict}, and the hooks for pre-commit. */
final class StrictValidationTest {

    @TempDir
    Path folder;

    private SmallSite site;

    @BeforeEach
    void layOut() {
        site = SmallSite.in(folder)
                .with("modules/m/module.yaml", "resources: [{file: /etc/m, content: '{{ api_token }}'}]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            {api_token: tr0ub4dor}            | secret.plain

            {api_token: !ENV TOKEN, prot: 80} | workspace.unused-key
            """)
    void warningFailsOnce(String data, String code) {
        site.with("data/modules/m.yaml", "m: " + data);

        site.run("validate");
        assertThat(site.refused("validate --strict"))
                .containsOnlyOnce("[" + code + "]")
                .contains("1 warning")
                .doesNotContain("tr0ub4dor");
        assertThat(site.refused("validate --strict --json")).containsOnlyOnce(code);
    }

    @Test
    void publicValuesAndExamplesPassWithoutAKey() {
        site.with("data/recipients.txt", WorkspaceSecrets.keygen().recipient())
                .with("modules/m/data/main.yaml", "m:\n  api_token: public # not a secret")
                .with("modules/m/tests/main.yaml", "example: {config: {api_token: tr0ub4dor}}")
                .with("data/modules/m.yaml", "m:\n  api_token: " + site.run("encrypt --generate"));

        assertThat(site.run("validate --strict")).doesNotContain("warning");
    }

    @Test
    @Tag(Tier.CI)
    @Tag(Subject.DOCUMENTS)
    @Needs(programs = {"git", "pre-commit"})
    void hookOfTheManualStopsACommitWithAPassword() throws IOException {
        Path hooks = Files.createDirectory(folder.resolve("suil"));
        Files.copy(Path.of("../.pre-commit-hooks.yaml"), hooks.resolve(".pre-commit-hooks.yaml"));
        site.with("data/modules/m.yaml", "m: {api_token: !ENV TOKEN}")
                .with("modules/m/tests/main.yaml", "example: {config: {api_token: x}}")
                .with("../.gitconfig", "[user]\nname = a\nemail = a@example.com\n")
                .with(
                        ".pre-commit-config.yaml",
                        FollowedPage.of(Path.of("../docs/reference/cli.md"))
                                .section("Before a commit")
                                .code("yaml")
                                .replace("https://git.example.com/suil.git", hooks.toString()));
        site.run("test --update");

        SuilCommand.Result good = site.suil().shell("""
                (cd ../suil && git init -q && git add . && git commit -qm hooks && git tag v0.8.0)
                git init -q && pre-commit install && git add . && git commit -m good""");
        site.with("data/modules/m.yaml", "m: {api_token: tr0ub4dor}");
        SuilCommand.Result bad = site.suil().shell("git commit -am bad");

        assertThat(good.exit()).as(good.all()).isZero();
        assertThat(good.all()).containsPattern("suil validate\\.+Passed").containsPattern("suil test\\.+Passed");
        assertThat(bad.exit()).isEqualTo(1);
        assertThat(bad.all()).contains("data/modules/m.yaml:1:16", "secret.plain");
    }
}
