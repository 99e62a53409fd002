package dev.suil.cli.nixos;

import static dev.suil.cli.nixos.NixSite.ONE;
import static dev.suil.cli.nixos.NixSite.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a flake can see, with a real Nix. The flake shows a value in the name of a failing test. */
@Tag(Tier.CI)
@Tag(Subject.NIXOS)
@Needs(linux = true, programs = "nix")
class NixosFlakesTest {

    private static final String WARNING = "the flake needs impure evaluation";

    @TempDir
    Path folder;

    private NixSite site;

    @BeforeAll
    static void nix() {
        NixSite.assumeNix();
    }

    @BeforeEach
    void workspace() throws IOException {
        site = new NixSite(folder.resolve("First Last"));
        site.node(ONE, "", "");
        site.module("{nixos: system, flake: .}");
    }

    /** Writes a flake whose test is named "saw VALUE". */
    private void flake(String value) throws IOException {
        site.write("modules/system/flake.nix", """
                { outputs = _: with builtins; let built = import ./nixpkgs { name = "x"; fault = "test"; }; in {
                  nixosConfigurations = { name, node, nodes }:
                    { system = built.toplevel; tests."saw ${toString (%s)}" = built.tests.shop; };
                }; }
                """.formatted(value));
    }

    private String testWith(String variable, String value) throws Exception {
        Path output = folder.resolve("output");
        site.suil
                .with("NIX_USER_CONF_FILES", NixSite.FIXTURE + "/nix.conf")
                .with(variable, value)
                .start(output, "test")
                .waitFor();
        return Files.readString(output);
    }

    @Test
    void personalSettingsOfNixpkgsDoNotReachTheSystem() throws Exception {
        flake("if getEnv \"NIXPKGS_CONFIG\" == \"\" then \"nothing\" else \"settings\"");
        assertThat(testWith("NIXPKGS_CONFIG", "/config.nix"))
                .contains("saw nothing")
                .doesNotContain(WARNING);
    }

    @Test
    void pureFlakeGetsDataThatIsTooLargeForACommandLine() throws IOException {
        site.node(ONE, "", "text: 'a \"${b}\" \\ ü'");
        site.node("vm", "connector: none", "text: " + "x".repeat(300_000));
        flake("[ name node.data.system.text (stringLength nodes.vm.data.system.text) (builtins ? currentTime) 1 ]");
        assertThat(site.run(1, "test"))
                .contains("saw " + ONE + " a \"${b}\" \\ ü 300000  1")
                .doesNotContain(WARNING);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "stringLength currentSystem > 0",
                "stringLength (readFile /etc/passwd) > 0",
                "pathExists /etc/passwd",
                "getEnv \"PATH\" != \"\""
            })
    void flakeThatReadsThisMachineKeepsWorkingWithOneWarning(String condition) throws IOException {
        site.node(TWO, "", "");
        flake("if " + condition + " then \"this machine\" else \"nothing\"");
        assertThat(site.run(1, "test"))
                .contains("saw this machine", "warning: modules/system/module.yaml:2:6", ONE + ", " + TWO)
                .containsOnlyOnce(WARNING);
    }

    @Test
    void variableThatNoSystemUsesCausesNoWarning() throws IOException {
        site.write("modules/system/shell.nix", "builtins.getEnv \"PATH\"");
        flake("1");
        assertThat(site.run(1, "test")).contains("saw 1").doesNotContain(WARNING);
    }

    @Test
    void impureFieldDecidesWithoutAWarning() throws IOException {
        flake("stringLength currentSystem > 0");
        site.module("{nixos: system, flake: ., impure: yes}");
        assertThat(site.run(1, "test")).contains("saw 1").doesNotContain(WARNING);
        site.module("{nixos: system, flake: ., impure: no}");
        assertThat(site.run(3, "test")).contains("nixos.evaluate", "currentSystem");
        site.module("{nixos: system.nix, impure: no}");
        assertThat(site.run(3, "validate")).contains("'impure' applies only to a flake");
    }

    @Test
    void errorInAnImpureFlakeIsNotHiddenByItsImpurity() throws IOException {
        flake("seq currentSystem (throw \"the shop has no port\")");
        assertThat(site.run(3, "test")).contains("error: the shop has no port").doesNotContain(WARNING);
    }

    @Test
    void flakeInGitWorksInAFolderWithASpace() throws IOException {
        flake("pathExists ./untracked");
        NixSite.local("cd '" + site.suil.folder() + "' && git init -q && git add modules");
        site.write("modules/system/untracked", "");
        assertThat(site.run(1, "test")).contains(": saw ").doesNotContain("saw 1");
    }
}
