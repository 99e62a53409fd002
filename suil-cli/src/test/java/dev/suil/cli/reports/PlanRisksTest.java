package dev.suil.cli.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A dry run names a reboot, and a private key that is lost or that all can read. */
@Tag(Tier.VERIFY)
final class PlanRisksTest extends PruningHost {

    private static final String DRY_RUN = "apply --all --dry-run";

    @Test
    void rebootIsARiskIfItIsDue() throws IOException {
        resources("{file: HOST/a, content: new, notify: reboot}", "{file: HOST/b, content: new}");
        assertThat(suil(0, DRY_RUN)).containsPattern("^Risks on a .*the host reboots");

        Files.writeString(host.resolve("a"), "new");
        assertThat(suil(0, DRY_RUN)).contains("+ file HOST/b").doesNotContain("Risks");
    }

    @Test
    void planIsRefusedWhileTheHostHasARiskThatItDidNotShow() throws IOException {
        resources("{risk: these sites are switched off, command: cat HOST/sites}", "{file: HOST/a, content: new}");
        Files.writeString(host.resolve("sites"), "");
        suil(0, DRY_RUN + " --out plan.json");
        String applyPlan = "apply --plan plan.json --confirm";
        Files.writeString(host.resolve("sites"), "shop");
        assertThat(suil(1, applyPlan)).contains("switched off: shop");

        Files.writeString(host.resolve("sites"), "");
        assertThat(suil(0, applyPlan)).contains("1 changed");
    }

    @Test
    void keyOfTheHostThatIsOverwrittenOrDeletedIsARisk() throws IOException {
        for (String name : List.of("replaced", "deleted", "edited", "closed")) {
            Files.writeString(host.resolve(name), key("found"));
        }
        Files.writeString(host.resolve("plain"), "no key\n");
        resources(
                "{file: HOST/replaced, content: other}",
                "{file: HOST/deleted, absent: yes}",
                "{line: HOST/edited, text: '# for the shop'}",
                "{file: HOST/closed, mode: '0600'}",
                "{file: HOST/plain, content: other}");

        assertThat(suil(0, DRY_RUN))
                .contains("HOST/replaced holds a private key", "HOST/deleted holds a private key")
                .doesNotContain("edited holds", "closed holds", "plain holds");
    }

    @Test
    void keyFromTheWorkspaceIsARiskOnlyIfAllCanReadIt() throws IOException {
        write("modules/m/files/tls", key("first"));
        resources("{file: HOST/tls, source: tls}");
        assertThat(suil(0, DRY_RUN)).contains("HOST/tls holds a private key, and every user of the host can read it");

        resources("{file: HOST/tls, source: tls, mode: '0600'}");
        assertThat(apply()).doesNotContain("Risks");
        write("modules/m/files/tls", key("rotated"));
        assertThat(apply()).contains("~ file HOST/tls").doesNotContain("Risks");
    }

    @Test
    void modeThatOpensAKeyOfTheHostIsARisk() throws IOException {
        Path closed = Files.createDirectory(host.resolve("closed"));
        Files.setPosixFilePermissions(closed, PosixFilePermissions.fromString("rwx------"));
        for (String name : List.of("opened", "edited", "for-group", "closed/below", "plain.key")) {
            Path file = Files.writeString(host.resolve(name), name.startsWith("plain") ? "no key\n" : key("found"));
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        }
        resources(
                "{file: HOST/opened, mode: '0644'}",
                "{line: HOST/edited, text: '# for the shop'}",
                "{file: HOST/edited, mode: '0644'}",
                "{file: HOST/for-group, mode: '0640'}",
                "{file: HOST/closed/below, mode: '0644'}",
                "{file: HOST/plain.key, mode: '0644'}");

        assertThat(suil(0, DRY_RUN))
                .contains("HOST/opened holds a private key, and every user", "HOST/edited holds a private key")
                .doesNotContain("for-group holds", "below holds", "plain.key holds");
        apply();
        assertThat(suil(0, DRY_RUN)).doesNotContain("Risks");
    }

    @Test
    void fileBehindALinkIsNotCalledUnchanged() throws IOException {
        Files.createSymbolicLink(host.resolve("link"), Files.writeString(host.resolve("real"), "found"));
        Files.createSymbolicLink(host.resolve("right"), Files.writeString(host.resolve("same"), "new"));
        resources("{file: HOST/link, follow: yes, content: new}", "{file: HOST/right, follow: yes, content: new}");
        apply();

        resources();

        assertThat(prune())
                .containsPattern("HOST/link [^)]*cannot take back its changes")
                .containsPattern("HOST/right [^)]*as suil found it");
    }

    private static String key(String body) {
        return "-----BEGIN PRIVATE KEY-----\n" + body.repeat(12) + "\n-----END PRIVATE KEY-----\n";
    }
}
