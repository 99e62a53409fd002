package dev.suil.cli.nixos;

import static dev.suil.cli.nixos.NixSite.ONE;
import static dev.suil.cli.nixos.NixSite.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what suil does with a real Nix before it connects. The hosts point to a port that must get no connection. */
@Tag(Tier.CI)
@Tag(Subject.NIXOS)
@Needs(linux = true, programs = "nix")
class NixosTest {

    private NixSite site;
    private ServerSocketChannel port;

    @BeforeAll
    static void nix() {
        NixSite.assumeNix();
    }

    @BeforeEach
    void workspace(@TempDir Path folder) throws IOException {
        port = ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        port.configureBlocking(false);
        site = new NixSite(folder);
        node(ONE, "");
        node(TWO, "");
    }

    @AfterEach
    void nothingConnected() throws IOException {
        try (ServerSocketChannel closed = port) {
            assertThat(closed.accept()).isNull();
        }
    }

    private void node(String name, String system) throws IOException {
        site.node(name, "ssh_host: 127.0.0.1, ssh_port: " + port.socket().getLocalPort(), system);
    }

    @Test
    void evaluationErrorShowsTheResourceLocationAndEveryNode() throws IOException {
        node(ONE, "fault: eval");
        node(TWO, "fault: eval");
        assertThat(site.run(3, "apply --all --confirm"))
                .contains("modules/system/module.yaml:2:6", "nixos.evaluate", "affected nodes: " + ONE + ", " + TWO)
                .containsOnlyOnce("error: the shop has no port");
    }

    @Test
    void syntaxErrorShowsTheLineInTheNixFile() throws IOException {
        site.write("modules/system/system.nix", "{ name }:\n{ a = ; }");
        assertThat(site.run(3, "apply --all --dry-run")).contains("error: syntax error", "system.nix:2:7");
    }

    @Test
    void failedBuildShowsItsLogAndOnlyTheNodesThatNeedIt() throws IOException {
        node(TWO, "fault: build");
        assertThat(site.run(1, "apply --all --confirm"))
                .containsPattern("building shop-1 \\([0-9]+ of [0-9]+\\)")
                .contains("\n  > shop.c: missing semicolon\n", "node " + TWO)
                .containsOnlyOnce("[nixos.build]")
                .doesNotContain("node " + ONE);
    }

    @Test
    void unreachableCacheDoesNotHideTheCauseOfAFailedBuild(@TempDir Path scratch) throws Exception {
        node(TWO, "fault: build");
        Path output = scratch.resolve("output");
        site.suil
                .with("NIX_USER_CONF_FILES", System.getenv().getOrDefault("NIX_USER_CONF_FILES", ""))
                .with(
                        "NIX_CONFIG",
                        "substitute = true\nsubstituters = http://127.0.0.1:1\ndownload-attempts = 2\nmax-jobs = 0")
                .start(output, "apply", "--all", "--confirm")
                .waitFor();
        assertThat(output).content().contains("nixos.build").doesNotContain("failed: error: unable to download");
    }

    @Test
    void resultThatIsNotASystemIsRefused() throws IOException {
        site.write("modules/system/system.nix", "{ other = 1; }");
        assertThat(site.run(3, "apply --all --confirm")).contains("has no system for this node");
        site.write("modules/system/system.nix", "(import ./nixpkgs { name = \"x\"; }).tests.shop");
        assertThat(site.run(1, "apply --all --confirm")).contains("is not a NixOS system");
    }

    @Test
    void buildsOnlySelectedNodesInOneProcessWithoutSecretKeys(@TempDir Path bin) throws Exception {
        node("web-03", "fault: eval");
        node(TWO, "fault: build");
        for (String program : List.of("nix", "nix-store")) {
            Files.writeString(
                    bin.resolve(program),
                    "#!/bin/sh\necho \"$1 $3 $SUIL_NIX_NODE$SUIL_SUDO_PASSWORD\" >>%s/calls\nexec %s \"$@\"\n"
                            .formatted(bin, NixSite.local("command -v " + program)));
        }
        NixSite.local("chmod +x " + bin + "/*");
        Process suil = site.suil
                .with("PATH", bin + ":" + System.getenv("PATH"))
                .with("NIX_USER_CONF_FILES", NixSite.FIXTURE + "/nix.conf")
                .with("SUIL_SUDO_PASSWORD", "hidden")
                .start(bin.resolve("out"), "apply", "--all", "--limit", "!web-03", "--confirm");
        assertThat(suil.waitFor()).isEqualTo(1);
        assertThat(Files.readString(bin.resolve("calls")))
                .containsOnlyOnce("eval " + ONE)
                .containsOnlyOnce("eval " + TWO)
                .containsOnlyOnce("--realise")
                .doesNotContain("web-03", "hidden");
    }

    @Test
    void nixHookCanPushTheBuildResult(@TempDir Path folder) throws Exception {
        node(ONE, "notes: " + folder);
        Files.writeString(folder.resolve("hook"), "#!/bin/sh\necho $DRV_PATH >>" + folder + "/pushed\n");
        NixSite.local("chmod +x " + folder + "/hook");
        Process suil = site.suil
                .with("NIX_USER_CONF_FILES", NixSite.FIXTURE + "/nix.conf")
                .with("NIX_CONFIG", "post-build-hook = " + folder + "/hook")
                .start(folder.resolve("out"), "test");
        assertThat(suil.waitFor()).isZero();
        assertThat(Files.readString(folder.resolve("pushed"))).contains("nixos-system-" + ONE);
    }

    @Test
    void moduleTestsNeedNoBuild() throws IOException {
        site.write("modules/system/tests/main.yaml", "applied: {state: applied, want: nothing}");
        assertThat(site.run(0, "test")).contains("3 tests passed");
    }

    @Test
    void machineWithoutNixGetsAHint(@TempDir Path empty) throws Exception {
        Process suil =
                site.suil.with("PATH", empty.toString()).start(empty.resolve("out"), "apply", "--all", "--confirm");
        assertThat(suil.waitFor()).isEqualTo(3);
        assertThat(Files.readString(empty.resolve("out"))).containsOnlyOnce("install Nix");
    }

    @Test
    void systemTestsRunStandaloneOrBeforeAnApply() throws IOException {
        assertThat(site.run(0, "test")).contains("2 tests passed");
        node(TWO, "fault: test");
        assertThat(site.run(1, "test"))
                .contains("FAILED  system: " + TWO + ": shop", "the shop does not answer")
                .containsOnlyOnce("FAILED");
        assertThat(site.run(1, "apply --all --confirm --tests")).contains("the shop does not answer");
    }

    @Test
    void nodeWithInvalidDataFailsTheTestsInsteadOfBeingSkipped() throws IOException {
        node(TWO, "goal: tomorrow");
        assertThat(site.run(3, "validate")).contains("must be auto, switch or boot");
        Files.delete(site.suil.folder().resolve("facts/" + TWO + "/suil.yaml"));
        assertThat(site.run(3, "test")).contains("must be auto, switch or boot");
    }

    @Test
    void eachRoleCanHaveItsOwnNixpkgs() throws IOException {
        site.write("data/roles/desktop.yaml", "modules: [system]");
        site.write("data/nodes/desk.yaml", "role: desktop");
        site.write("modules/system/desktop/default.nix", "_: throw \"the other nixpkgs\"");
        site.write("modules/system/desktop/Tool.java", "not the code of the module");
        site.write(
                "modules/system/system.nix",
                "{ name, node }: (import (if node.role == \"web\" then ./nixpkgs else ./desktop) { inherit name; }).toplevel");
        assertThat(site.run(3, "test"))
                .contains("node desk", "the other nixpkgs")
                .containsOnlyOnce("[nixos.evaluate]");
    }

    @Test
    void flakeSystemsAreFoundByLongOrShortName() throws IOException {
        site.module("{nixos: system, flake: .}");
        site.write("modules/system/flake.nix", """
                { outputs = _: { nixosConfigurations = {
                  web-01.config.system.build = import ./nixpkgs { name = "short"; };
                  "web-02.example.com".config.system.build = import ./nixpkgs { name = "long"; };
                }; }; }
                """);
        assertThat(site.run(0, "test")).contains("2 tests passed");
        node("web-01.example.org", "");
        assertThat(site.run(3, "test")).contains("has no system for this node");
    }

    @Test
    void exportSeesNodesWithoutAHostAndOnlyDigestsOfSecrets() throws IOException {
        String recipient = Pattern.compile("age1\\w+")
                .matcher(site.run(0, "keygen"))
                .results()
                .findFirst()
                .orElseThrow()
                .group();
        String secret = site.suil
                .with("SUIL_AGE_RECIPIENT", recipient)
                .run("encrypt", "swordfish")
                .out()
                .strip();
        site.node("vm", "connector: none", "password: " + secret);
        site.write("data/common.yaml", "exports: {infra: {nix: infra.nix}, count: .nodes | length}");
        site.write("infra.nix", "{ nodes }: { inherit (nodes) vm; }");
        JsonNode all = new ObjectMapper().readTree(site.run(0, "export"));
        assertThat(all.path("count").asInt()).isEqualTo(3);
        assertThat(all.at("/infra/vm").fieldNames()).toIterable().containsExactly("data", "labels", "os", "role");
        assertThat(all.at("/infra/vm/data/system/password").asText()).matches("sha256:[0-9a-f]{64}");

        site.write("infra.nix", "{ nodes }: nodes.gone");
        assertThat(site.run(3, "export infra")).contains("data/common.yaml:1:", "attribute 'gone' missing");
    }

    @Test
    void nodeWithoutAHostIsExcludedFromRunsAndInventory() throws IOException {
        site.node("micro", "connector: none", "fault: eval");
        for (String command : List.of("apply --confirm --node micro", "facts --node micro", "exec --node micro true")) {
            assertThat(site.run(2, command)).contains("micro has no host");
        }
        assertThat(site.run(0, "nodes")).contains("micro");
        assertThat(site.run(0, "nodes --ansible")).doesNotContain("micro");
        assertThat(site.run(0, "test")).doesNotContain("micro");
    }

    @Test
    void validateChecksTheFieldsAndSaysThatNixDidNotRun() throws IOException {
        site.write("data/roles/web.yaml", "modules: [system]\nshop: {port: 80}");
        assertThat(site.run(0, "validate")).contains("Nix files not evaluated").doesNotContain("OK", "unused");
        site.module("{nixos: sytem.nix}");
        assertThat(site.run(3, "validate")).contains("did you mean 'system.nix'?");
        site.module("{nixos: system.nix, goal: now}");
        assertThat(site.run(3, "validate")).contains("switch");
    }
}
