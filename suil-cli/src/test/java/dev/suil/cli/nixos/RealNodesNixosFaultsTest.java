package dev.suil.cli.nixos;

import static dev.suil.cli.nixos.NixSite.ONE;
import static dev.suil.cli.nixos.NixSite.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.RealNodes;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag(Tier.SUBJECT)
@Tag(Subject.NIXOS)
@Needs(
        hosts = {"web-01", "web-02", "disk-01 tmpfs=250m"},
        packages = "nix-bin",
        programs = "nix")
class RealNodesNixosFaultsTest extends NixHosts {

    @Test
    void switchThatCutsTheNetworkIsUndoneAndTheNextHostIsNotTouched() throws IOException {
        int generations = generations(ONE);
        site.module("{nixos: system.nix, confirm: 10}");
        node(ONE, "version: 2, fault: network");
        node(TWO, "version: 2");
        assertThat(site.run(1, APPLY + " --keep-going"))
                .containsPattern("the host undid this apply by itself at [0-9-]+ [0-9:]+ UTC.* 10 s")
                .contains("1 not reached")
                .doesNotContain("except");
        RealNodes.await(
                "the end of the undo",
                () -> !nodes.shell(ONE, "ls /var/lib/suil").contains("undo."));
        assertThat(versions(ONE)).isEqualTo("1 1 1");
        assertThat(generations(ONE)).isEqualTo(generations);
        assertThat(versions(TWO)).isEqualTo("1 1 1");
        assertThat(activations(TWO)).isEmpty();
        assertThat(site.run(0, "handlers --all")).doesNotContain("activate");
    }

    @Test
    void stagedSystemThatCutsTheNetworkIsNotBootedEither() throws IOException {
        site.module("{nixos: system.nix, confirm: 10}");
        node(ONE, "version: 2, fault: network");
        site.run(0, APPLY + " --handlers later");
        site.run(1, APPLY);
        RealNodes.await(
                "the end of the undo",
                () -> !nodes.shell(ONE, "ls /var/lib/suil").contains("undo."));
        assertThat(versions(ONE)).isEqualTo("1 2 1");
    }

    @Test
    void activationThatHangsIsStoppedAndStaysPending() throws IOException {
        node(ONE, "fault: hang");
        assertThat(site.run(1, APPLY + " --timeout 15")).contains("'activate nixos' took");
        assertThat(site.run(0, "handlers --all")).contains("activate nixos");
    }

    @ParameterizedTest
    @CsvSource({"auto, boot test", "switch, switch test"})
    void changedInitIsActivatedByAReboot(String goal, String calls) throws IOException {
        node(ONE, "version: 2, fault: init, goal: " + goal);
        site.run(0, APPLY);
        assertThat(activations(ONE)).isEqualTo(calls);
        assertThat(versions(ONE)).isEqualTo("2 2 2");
    }

    @Test
    void unitThatFailsAfterARebootStopsTheRolloutUntilItIsFixed() throws IOException {
        node(ONE, "kernel: 6.1.9, fault: unit");
        for (int i = 0; i < 2; i++) {
            assertThat(site.run(1, APPLY)).contains("failed units: shop.service", "1 not reached");
        }
        node(ONE, "kernel: 6.1.9");
        site.run(0, APPLY);
        assertThat(activations(ONE)).isEqualTo("boot test switch");
    }

    @ParameterizedTest
    @CsvSource({"fails, 6.1.7, 1", "crashes, 6.1.8, 1", "rests, 6.1.9, 0"})
    void unitsAfterARebootAreJudgedAsASwitchJudgesThem(String vm, String kernel, int exit) throws IOException {
        node(ONE, "kernel: " + kernel + ", vm: " + vm);
        String printed = site.run(exit, APPLY);
        assertThat(printed.contains("failed units: microvm@vm-01.service"))
                .as(printed)
                .isEqualTo(exit == 1);
        assertThat(nodes.shell(ONE, "systemctl show -P SubState microvm@vm-01"))
                .isEqualTo(vm.equals("fails") ? "failed" : "auto-restart");
    }

    @ParameterizedTest
    @CsvSource({"auto, 6.1.1", "switch, 6.1.1", "switch, 6.1.9"})
    void changedSwitchInhibitorIsActivatedByAReboot(String goal, String kernel) throws IOException {
        node(ONE, "dbus: dbus");
        site.run(0, APPLY);
        node(ONE, "version: 2, dbus: broker, goal: " + goal + ", kernel: " + kernel);
        assertThat(site.run(0, "apply --all --dry-run"))
                .contains("switch inhibitor dbus-implementation: dbus -> broker", "> reboot");
        site.run(0, APPLY);
        assertThat(activations(ONE)).isEqualTo("switch boot test");
        assertThat(versions(ONE)).isEqualTo("2 2 2");
        assertThat(site.run(0, APPLY)).contains("2 unchanged");
    }

    @Test
    void inhibitedSystemWaitsForAnAllowedRebootAndCanBeTakenBack() throws IOException {
        node(ONE, "dbus: dbus");
        site.run(0, APPLY);
        node(ONE, "version: 2, dbus: broker");
        site.run(0, APPLY + " --set system.goal=boot");
        site.module("{nixos: system.nix, reboot: no}");
        assertThat(site.run(0, APPLY)).contains(ONE + ": the host needs a reboot", "2 unchanged");
        assertThat(versions(ONE)).isEqualTo("1 2 2");

        site.module("{nixos: system.nix}");
        site.run(0, APPLY + " --handlers later");
        assertThat(site.run(0, "handlers --all")).contains("reboot");
        node(ONE, "version: 3, dbus: dbus");
        site.run(0, APPLY);
        assertThat(activations(ONE)).isEqualTo("switch boot switch");
        assertThat(versions(ONE)).isEqualTo("3 3 3");
    }

    @Test
    void activationStaysPendingWhileAnotherSwitchHoldsTheLock() throws IOException {
        node(ONE, "version: 2");
        String lock = "/run/nixos/switch-to-configuration.lock";
        nodes.shell(ONE, "systemd-run -q --unit other flock " + lock + " sleep infinity");
        try {
            assertThat(site.run(1, APPLY)).contains("another switch holds the lock");
        } finally {
            nodes.shell(ONE, "systemctl stop other");
        }
        site.run(0, APPLY);
        assertThat(versions(ONE)).isEqualTo("2 2 2");
    }

    @Test
    void hostLostInARebootStopsTheRunDespiteAllowedFailures() throws IOException {
        node(ONE, "kernel: 6.1.9, fault: network");
        try {
            assertThat(site.run(1, APPLY + " --keep-going --timeout 20")).contains("rebooted", "1 not reached");
        } finally {
            install(ONE);
        }
    }

    @Test
    void endlessOutputFailsOnlyThatHost() throws IOException {
        node(ONE, "version: 13");
        nodes.shell(ONE, "cd /usr/local/bin && echo 'exec yes' >nix-daemon && chmod +x nix-daemon");
        try {
            assertThat(site.run(1, APPLY + " --keep-going")).contains("more than 64 MiB", "1 unchanged");
        } finally {
            nodes.shell(ONE, "rm /usr/local/bin/nix-daemon");
        }
    }

    @Test
    void stagedKernelIsBootedByTheNextApply() throws IOException {
        node(ONE, "kernel: 6.1.9, version: 2");
        site.run(0, APPLY + " --handlers later");
        assertThat(versions(ONE)).isEqualTo("1 2 2");
        site.run(0, APPLY);
        assertThat(versions(ONE)).isEqualTo("2 2 2");
    }

    @Test
    void revertedStagedKernelCausesNoReboot() throws IOException {
        node(ONE, "kernel: 6.1.9");
        site.run(0, APPLY + " --handlers later");
        node(ONE, "");
        site.run(0, APPLY);
        assertThat(activations(ONE)).isEqualTo("boot switch");
        assertThat(site.run(0, "handlers --all")).doesNotContain("reboot");
    }

    @Test
    void systemThatIsLargerThanTheDiskIsRefusedBeforeAByteIsSent() throws IOException {
        String small = "disk-01.example.com";
        RealNodes.of(small);
        install(small);
        node(small, "ballast: 300");
        assertThat(site.run(1, APPLY))
                .contains("not enough free space", "needs 354 MiB")
                .doesNotContain("copying");
        assertThat(nodes.shell(small, "ls /nix/store 2>/dev/null || true")).isEmpty();
    }

    @Test
    void interruptedCopyIsRemovedAndASecondCopySaysThatItWaits() throws IOException {
        String partial = "ls /nix/store | grep -e '-pictures-40$' || true";
        node(ONE, "version: 2, ballast: 40");
        nodes.script("slow", ONE, "1ms", "--rate", "4000");
        try {
            CompletableFuture<String> first = CompletableFuture.supplyAsync(() -> site.run(1, APPLY));
            RealNodes.await(
                    "a part of the copy", () -> !nodes.shell(ONE, partial).isEmpty());
            assertThat(site.run(1, APPLY + " --timeout 10"))
                    .contains("waiting for another copy", "no progress for 10 s");
            nodes.script("cut", ONE, "reset");
            assertThat(first.join()).contains("cannot copy the system", "connection");
        } finally {
            nodes.script("heal", ONE);
        }
        RealNodes.await(
                "the removal of the part", () -> nodes.shell(ONE, partial).isEmpty());
        assertThat(versions(ONE)).isEqualTo("1 1 1");
        site.run(0, APPLY);
        assertThat(versions(ONE)).isEqualTo("2 2 2");
    }

    @ParameterizedTest
    @CsvSource({"yes, 11", "no, 12"})
    void hostDownloadsFromItsOwnCacheUnlessThatIsTurnedOff(String substitute, int version) throws IOException {
        String conf = "substituters = file:///srv/cache?trusted=1";
        node(ONE, "version: " + version);
        site.run(0, APPLY);
        // Only the paths in the cache have a signature.
        nodes.shell(ONE, """
                nix-store --generate-binary-cache-key cache /srv/key /srv/key.pub && echo '%s' >>/etc/nix/nix.conf &&
                nix --extra-experimental-features nix-command copy --to 'file:///srv/cache?secret-key=/srv/key' /run/current-system
                """.formatted(conf));
        node(ONE, "");
        site.run(0, APPLY);
        nodes.shell(ONE, "ln -sfn /run/booted-system /nix/var/nix/gcroots/booted && nix-collect-garbage -d");
        site.module("{nixos: system.nix, substitute: " + substitute + "}");
        node(ONE, "version: " + version);
        site.run(0, APPLY);
        String signatures =
                nodes.shell(ONE, "nix --extra-experimental-features nix-command path-info --sigs /run/current-system");
        assertThat(signatures.contains("cache:")).as(signatures).isEqualTo(substitute.equals("yes"));
    }
}
