package dev.suil.cli.nixos;

import static dev.suil.cli.nixos.NixSite.ONE;
import static dev.suil.cli.nixos.NixSite.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a deploy plan with a real Nix. The hosts point to a port that is reserved, and refuses connections. */
@Tag(Tier.CI)
@Tag(Subject.NIXOS)
@Needs(linux = true, programs = "nix")
class NixosPlanTest {

    private final Socket port = new Socket();
    private NixSite site;

    @BeforeAll
    static void nix() {
        NixSite.assumeNix();
    }

    @BeforeEach
    void workspace(@TempDir Path folder) throws IOException {
        port.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        site = new NixSite(folder);
        node(ONE);
        node(TWO);
        site.plan("{'web-01': {}, 'web-02': {'phase': 'identity'}}");
    }

    @AfterEach
    void freePort() throws IOException {
        port.close();
    }

    private void node(String name) throws IOException {
        site.node(name, "ssh_host: 127.0.0.1, ssh_port: " + port.getLocalPort(), "");
    }

    @Test
    void failingTestStopsTheRunUnlessTheTestsAreSkipped() throws IOException {
        site.plan("{'web-01': {'fault': 'test'}, 'web-02': {}}");
        assertThat(site.run(1, "apply --all --confirm"))
                .contains("the test 'web-01.shop' of the plan failed", "the shop does not answer")
                .doesNotContain("127.0.0.1");
        assertThat(site.run(1, "test")).contains("1 of 2 tests failed");
        assertThat(site.run(1, "apply --node " + ONE + " --confirm --no-nix-tests"))
                .contains("127.0.0.1")
                .doesNotContain("the shop does not answer");
    }

    @Test
    void configurationOfAHostPutsItIntoTheFirstPhase() {
        assertThat(site.run(1, "apply --all --dry-run -v"))
                .containsSubsequence("phase identity", "phase main")
                .containsSubsequence(TWO + ": started", ONE + ": started");
        assertThat(site.run(0, "apply --all --phase identity")).contains(TWO).doesNotContain(ONE);
    }

    @Test
    void infraIsAnExport() {
        assertThat(site.run(0, "export infra")).isEqualToIgnoringWhitespace("{\"hosts\": [\"web-01\", \"web-02\"]}");
    }

    @Test
    void errorInAPhaseHidesNoErrorOfAnotherHost() throws IOException {
        node("web-03");
        site.plan("{'web-01': {'brokenPhase': 1}, 'web-02': {'fault': 'eval'}, 'web-03': {'phase': 'none'}}");
        assertThat(site.run(3, "apply --all --confirm"))
                .contains("the phase is broken", "the shop has no port", "node web-03", "phase.none");
    }

    @Test
    void warnsOfAHostWithoutANodeAndOfAConditionThatThePlanOverrules() throws IOException {
        site.plan("{'web-01': {}, 'web-02': {}, 'db-01': {}}");
        site.write(
                "data/common.yaml",
                "nix_plan: modules/system/plans.nix\nphases: [{name: canary, when: {node: web-01*}}, {name: main}]");
        assertThat(site.run(0, "apply --all"))
                .contains("never deploys them: db-01", "'canary' has no effect on the node");
    }

    @Test
    void planAndResourceMustNameEachOther() throws IOException {
        site.module("{nixos: system.nix}");
        assertThat(site.run(3, "test")).contains("must name that plan");
        site.plan("{'web-01': {}}");
        assertThat(site.run(3, "test")).contains("node " + TWO, "the plan has no host for this node");
        site.write("data/common.yaml", "");
        assertThat(site.run(3, "test")).contains("the file is a deploy plan");
        site.write("data/common.yaml", "nix_plan: plans.nix");
        assertThat(site.run(3, "apply --all")).contains("data/common.yaml:1:", "'plans.nix' is not a file");
    }

    @Test
    void oneWorkerEvaluatesOneHostAtATime(@TempDir Path bin) throws Exception {
        Files.writeString(
                bin.resolve("nix"),
                "#!/bin/sh\necho start >>%1$s/calls\n%2$s \"$@\" && echo end >>%1$s/calls\n"
                        .formatted(bin, NixSite.local("command -v nix")));
        NixSite.local("chmod +x " + bin + "/nix");
        Process suil = site.suil
                .with("PATH", bin + ":" + System.getenv("PATH"))
                .with("NIX_USER_CONF_FILES", NixSite.FIXTURE + "/nix.conf")
                .with("SUIL_NIX_WORKERS", "1")
                .start(bin.resolve("out"), "test");
        assertThat(suil.waitFor()).isZero();
        assertThat(bin.resolve("calls")).hasContent("start\nend\n".repeat(3));
    }
}
