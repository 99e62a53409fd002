package dev.suil.cli.nixos;

import static dev.suil.cli.nixos.NixSite.ONE;
import static dev.suil.cli.nixos.NixSite.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.documents.FollowedPage;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tier.SUBJECT)
@Tag(Subject.NIXOS)
@Needs(
        hosts = {"web-01", "web-02"},
        packages = "nix-bin",
        programs = "nix")
class RealNodesNixosTest extends NixHosts {

    @Test
    @Tag(Tier.CI)
    void newVersionNeedsOneGenerationOneSwitchAndOneConnectionPlusConfirmation() throws IOException {
        int generations = generations(ONE);
        RealNodes.Traffic before = nodes.traffic(ONE);
        node(ONE, "version: 2");
        Files.delete(site.suil.folder().resolve("facts/" + ONE + "/suil.yaml"));
        site.run(0, APPLY);
        assertThat(nodes.traffic(ONE).since(before).logins()).isEqualTo(2);
        assertThat(versions(ONE)).isEqualTo("2 2 2");

        assertThat(site.run(0, APPLY)).contains("2 unchanged");
        assertThat(nodes.traffic(ONE).since(before).logins()).isEqualTo(3);
        assertThat(generations(ONE)).isEqualTo(generations + 1);
        assertThat(activations(ONE)).isEqualTo("switch");
        assertThat(activations(TWO)).isEmpty();
    }

    @Test
    void dryRunShowsThePackagesThatNixShowsAndItsPlanCanBeApplied() throws IOException {
        String old = running(ONE);
        String store = nodes.shell(ONE, "ls /nix/store");
        node(ONE, "version: 2.5, ballast: 3");
        String shown = site.run(0, "apply --all --dry-run --out plan.json");
        assertThat(shown).contains(ONE + ": would copy 4 MiB").doesNotContain("linux", "reboot");
        assertThat(nodes.shell(ONE, "ls /nix/store")).isEqualTo(store);

        site.run(0, "apply --plan plan.json --confirm");
        assertThat(NixSite.local("nix store diff-closures " + old + " " + running(ONE))
                        .lines())
                .hasSize(2)
                .allSatisfy(line ->
                        assertThat(shown).contains(line.replace("→", "->").replaceFirst(",.*", "")));
    }

    @Test
    void changedKernelCausesARebootInsteadOfASwitch() throws IOException {
        node(ONE, "kernel: 6.1.9");
        assertThat(site.run(0, APPLY)).containsSubsequence("> activate nixos", "> reboot", "> check");
        assertThat(activations(ONE)).isEqualTo("boot test");
        assertThat(nodes.shell(ONE, "readlink /run/booted-system/kernel")).contains("linux-6.1.9");
    }

    @Test
    void hostThatMustNotRebootSaysSoInEveryRun() throws IOException {
        site.module("{nixos: system.nix, reboot: no}");
        node(ONE, "kernel: 6.1.9, version: 2");
        assertThat(site.run(0, APPLY)).contains(ONE + ": the host needs a reboot");
        assertThat(site.run(0, APPLY)).contains(ONE + ": the host needs a reboot", "2 unchanged");
        assertThat(versions(ONE)).isEqualTo("1 2 2");
        site.module("{nixos: system.nix, reboot: no, goal: switch}");
        site.run(0, APPLY);
        assertThat(activations(ONE)).isEqualTo("boot switch");
    }

    @Test
    void goalOfOneRunLeavesTheRunningSystemAndTheNextRunSwitches() throws IOException {
        node(ONE, "version: 2");
        site.run(0, APPLY + " --set system.goal=boot");
        assertThat(versions(ONE)).isEqualTo("1 2 2");
        site.run(0, APPLY);
        assertThat(activations(ONE)).isEqualTo("boot switch");
    }

    @Test
    void stagedSystemIsUsedByTheNextBootAndTheNextApply() throws IOException {
        node(ONE, "version: 4");
        site.run(0, APPLY + " --handlers later");
        assertThat(versions(ONE)).isEqualTo("1 4 4");
        site.run(0, APPLY);
        assertThat(versions(ONE)).isEqualTo("4 4 4");
    }

    @Test
    void failedUnitStopsTheLaterPhaseAndFailsAgainUntilItIsFixed() throws IOException {
        site.write("data/common.yaml", "phases: [{name: identity, when: system.first}, {name: main}]");
        node(ONE, "version: 3");
        node(TWO, "version: 3, first: true, fault: unit");
        for (int i = 0; i < 2; i++) {
            assertThat(site.run(1, APPLY)).contains("status 4", "shop.service", "1 not reached");
        }
        assertThat(versions(ONE)).isEqualTo("1 1 1");
        node(TWO, "version: 5");
        site.run(0, APPLY);
        assertThat(nodes.shell(TWO, "cat /run/shop")).isEqualTo("5");
    }

    @Test
    void singleNodeRunBuildsTheSameSystemAsAFullRun() throws IOException {
        site.node("vm", "connector: none", "version: 7");
        node(ONE, "notes: !LOOKUP {field: system.version, format: '{node}'}");
        node(TWO, "version: 1");
        site.run(0, APPLY);
        assertThat(site.run(0, "apply --confirm --node " + ONE)).contains("1 unchanged");
        site.run(0, "apply --confirm --force --node " + ONE);
        assertThat(nodes.shell(ONE, "cat /run/current-system/notes.json")).isEqualTo("[\"vm\",\"" + TWO + "\"]");
        assertThat(activations(ONE)).isEqualTo("switch switch");
    }

    @Test
    void copySurvivesAGarbageCollectionAndALaterModuleChecksTheNewSystem() throws IOException {
        site.write("data/common.yaml", "phases: [{name: main, before: {on: {role: web}, command: nix-store --gc}}]");
        site.write("data/roles/web.yaml", "modules: [health]");
        site.write("modules/health/requires.yaml", "[system]");
        site.write(
                "modules/health/module.yaml",
                "resources: [{wait_for: the shop, command: grep -x 1 /run/shop, timeout: 1}]");
        node(ONE, "version: 6");
        SuilCommand.Result result = site.suil.with("GITHUB_ACTIONS", "true").line("suil " + APPLY);
        assertThat(result.all()).contains("::group::", "wait_for the shop", "1 failed", "1 not reached");
        assertThat(versions(ONE)).isEqualTo("6 6 6");
    }

    @Test
    void planIsTestedFirstAndOrdersTheHosts() throws IOException {
        site.plan("{'web-01': {'version': 2, 'fault': 'test'}, 'web-02': {'version': 2, 'phase': 'identity'}}");
        RealNodes.Traffic before = nodes.traffic(TWO);
        assertThat(site.run(1, APPLY)).contains("the shop does not answer");
        assertThat(nodes.traffic(TWO).since(before).logins()).isZero();

        site.plan("{'web-01': {'version': 2}, 'web-02': {'version': 2, 'phase': 'identity'}}");
        site.run(0, "apply --all --dry-run --out plan.json");
        site.plan("{'web-01': {'version': 2}, 'web-02': {'version': 2, 'phase': 'last'}}");
        assertThat(site.run(3, "apply --plan plan.json --confirm")).contains("plan.changed", "identity");

        site.plan("{'web-01': {'version': 2}, 'web-02': {'version': 2, 'phase': 'identity'}}");
        site.run(0, "apply --plan plan.json --confirm");
        String selected = "stat -c %.9Y /nix/var/nix/profiles/system";
        assertThat(new BigDecimal(nodes.shell(TWO, selected))).isLessThan(new BigDecimal(nodes.shell(ONE, selected)));
        assertThat(List.of(versions(ONE), versions(TWO))).containsOnly("2 2 2");
    }

    @Test
    void everyStepOfThePageWorks(@TempDir Path folder) throws IOException {
        RealNodes.Host one = nodes.host(ONE);
        FollowedPage page = FollowedPage.of(Path.of("../docs/nixos.md"))
                .with(Map.of(
                        "192.0.2.11",
                        one.address(),
                        "192.0.2.12",
                        nodes.host(TWO).address(),
                        "github:NixOS/nixpkgs/nixos-26.05",
                        "path:" + site.suil.folder() + "/modules/system/nixpkgs",
                        "/opt/shop/bin/shop --password-file",
                        "/bin/cp -t /run/shop-data",
                        "User = \"shop\";",
                        "User = \"shop\"; RuntimeDirectory = \"shop-data\";",
                        "ssh_user: deploy",
                        "ssh_user: deploy\n  ssh_key: %s\n  ssh_known_hosts_file: %s"
                                .formatted(one.identityFile(), one.knownHosts())));
        for (String host : List.of("web-01", "web-02", "vm-01")) {
            Files.writeString(
                    Files.createDirectories(folder.resolve("modules/system/hosts/" + host))
                            .resolve("configuration.nix"),
                    "{ }");
        }
        Files.createSymbolicLink(folder.resolve("modules/system/nixpkgs"), NixSite.FIXTURE.resolve("nixpkgs"));
        SuilCommand suil = SuilCommand.in(folder, folder).with("NIX_USER_CONF_FILES", NixSite.FIXTURE + "/nix.conf");
        String notes = "cat /run/current-system/notes.json";

        page.section("Deploy two hosts").follow(suil, true);
        assertThat(nodes.shell(TWO, notes)).contains("Authorised use only.", "web-01 web-02");
        page.section("Test before you deploy").follow(suil, true);
        assertThat(page.section("From a flake").follow(suil, true)).contains("2 unchanged");
        page.section("MicroVMs and exports").follow(suil, true);
        page.section("Switch later, or at the next boot").follow(suil, true);
        assertThat(nodes.shell(TWO, "cat /boot/default/notes.json")).contains("vm-01");
        assertThat(nodes.shell(TWO, notes)).doesNotContain("vm-01");

        page.section("Deploy two hosts").follow(suil, false);
        Files.createSymbolicLink(folder.resolve("modules/system/nixpkgs-unstable"), NixSite.FIXTURE.resolve("nixpkgs"));
        page.section("From a plans.nix").follow(suil, true);
        assertThat(nodes.shell(ONE, notes)).contains("example.com").doesNotContain("Authorised");

        page.section("Deploy two hosts").follow(suil, false);
        FollowedPage.of(Path.of("../docs/reference/secrets.md")).section("Keys").follow(suil, false);
        page.section("Secrets").follow(suil, true);
        String password = nodes.shell(TWO, "cat /var/lib/secrets/shop-password");
        assertThat(nodes.shell(TWO, "cd /run/shop-data && stat -c %U password && cat password"))
                .matches("shop\n[0-9a-f]{48}")
                .endsWith(password);
        assertThat(nodes.shell(TWO, "grep -rl " + password + " /nix/store || true"))
                .isEmpty();
        String first = running(TWO);
        page.section("Secrets").follow(suil, true);
        assertThat(running(TWO)).isNotEqualTo(first);
        assertThat(nodes.shell(TWO, "cat /run/shop-data/password")).isNotEqualTo(password);
    }

    @Test
    void hostWithoutNixIsFoundBeforeAnyHostIsChanged() throws IOException {
        node(ONE, "version: 2");
        nodes.shell(TWO, "mv /usr/bin/nix-store /usr/bin/hidden");
        try {
            assertThat(site.run(1, "apply --all --dry-run")).contains("the host has no Nix");
            assertThat(site.run(1, APPLY)).contains("the host has no Nix", "1 not reached");
            assertThat(versions(ONE)).isEqualTo("1 1 1");
            site.run(1, APPLY + " --keep-going");
            assertThat(versions(ONE)).isEqualTo("2 2 2");
        } finally {
            nodes.shell(TWO, "mv /usr/bin/hidden /usr/bin/nix-store");
        }
    }
}
