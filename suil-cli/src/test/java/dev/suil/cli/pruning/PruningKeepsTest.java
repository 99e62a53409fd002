package dev.suil.cli.pruning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What pruning leaves in place, because data or a limit of access depends on it. */
@Tag(Tier.CI)
@Tag(Subject.PRUNING)
final class PruningKeepsTest extends PruningHost {

    @Test
    void blockLosesItsGrantsAndKeepsWhatItRejects() throws IOException {
        Path rules = Files.writeString(host.resolve("pg_hba.conf"), "host all all all md5\n");
        resources("{block: HOST/pg_hba.conf, content: \"host all eve all reject\\nhost shop bob all trust\\n\"}");
        apply();
        resources();

        prune();

        assertThat(rules)
                .content()
                .contains("eve all reject", "all all all md5")
                .doesNotContain("bob");
        assertThat(prune()).contains("more users could get in", "nothing to do");
    }

    @Test
    void blockStaysIfItWasEditedInside() throws IOException {
        Path inside = Files.writeString(host.resolve("inside"), "");
        Path outside = Files.writeString(host.resolve("outside"), "");
        resources("{block: [HOST/inside, HOST/outside], content: \"one\\ntwo\\n\"}");
        apply();
        Files.writeString(inside, Files.readString(inside).replace("one\n", "one\nby hand\n"));
        Files.writeString(outside, Files.readString(outside) + "one\n");
        resources();

        assertThat(prune()).contains("it has changed since suil wrote it");

        assertThat(inside).content().contains("by hand");
        assertThat(outside).hasContent("one\n");
    }

    @Test
    void whatMountsDataStaysHoweverItWasWritten() throws IOException {
        Files.createDirectories(host.resolve("etc/systemd/system"));
        Path fstab = Files.writeString(host.resolve("etc/fstab"), "");
        resources(
                "{line: HOST/etc/fstab, text: /dev/sdb /srv ext4 defaults}",
                "{line: HOST/etc/fstab, text: /swap none swap sw}",
                "{block: HOST/etc/fstab, content: 'nas:/a /mnt nfs defaults'}",
                "{file: HOST/etc/crypttab, content: data /dev/sdc}",
                "{file: HOST/etc/systemd/system/data.mount, content: What=/dev/sdd}");
        apply();
        resources();

        assertThat(prune()).contains("/srv", "HOST/etc/crypttab", "data.mount", "(stays");

        assertThat(fstab).content().contains("/srv", "/mnt").doesNotContain("swap");
        assertThat(host.resolve("etc/crypttab")).exists();
        assertThat(host.resolve("etc/systemd/system/data.mount")).exists();
    }

    @Test
    void privateKeysOfOtherFormatsStay() throws IOException {
        resources(
                "{file: HOST/pgp, content: '-----BEGIN PGP PRIVATE KEY BLOCK-----'}",
                "{file: HOST/putty, content: 'PuTTY-User-Key-File-3: ssh-ed25519'}",
                "{file: HOST/store.p12, content: binary}",
                "{file: HOST/public, content: '-----BEGIN PGP PUBLIC KEY BLOCK-----'}");
        apply();
        resources();

        assertThat(prune()).contains("HOST/pgp", "HOST/putty", "HOST/store.p12", "(stays");

        assertThat(host.resolve("public")).doesNotExist();
    }

    @Test
    void fileThatAFailedApplyTookBackIsStillAsSuilWroteIt() throws IOException {
        String module = """
                resources: [{file: HOST/conf, content: %s, notify: check}]
                handlers: {check: {command: '! grep -s bad HOST/conf'}}
                """;
        module("m", module.formatted("good"));
        apply();
        module("m", module.formatted("bad"));
        suil(1, "apply --all --confirm");
        Files.writeString(host.resolve("conf"), "good");
        resources();

        prune();

        assertThat(host.resolve("conf")).doesNotExist();
    }

    @Test
    void folderThatIsFilledDuringTheRunIsNotSaidToBePrunedAndStaysListed() throws IOException {
        write("data/roles/web.yaml", "modules: [first, m]");
        module("first", "resources: []");
        resources("{directory: HOST/data}");
        apply();
        module("first", "resources: [{command: touch HOST/data/row HOST/done, creates: HOST/done}]");
        resources();

        assertThat(prune()).contains("directory HOST/data was not pruned");
        assertThat(suil(0, "apply --all --confirm --prune -v")).contains("directory HOST/data");
    }

    @Test
    void dataWrittenInTheApplyOfAnArchiveOutlivesTheNextVersion() throws Exception {
        String data = "{command: 'echo row >HOST/app/data', creates: HOST/app/data}";
        resources(archive("a"), data);
        apply();
        resources(archive("b"), data);
        apply();
        resources();

        prune();

        assertThat(host.resolve("app/data")).hasContent("row");
    }

    @Test
    void whatOthersWroteAfterAKilledApplyIsNotTakenForSuils() throws Exception {
        Path settings = Files.writeString(host.resolve("settings"), "colour = none\n");
        String replace = "{replace: HOST/settings, match: 'colour = [a-z]*', text: 'colour = %s'}";
        String download = "{file: HOST/seed, url: 'file://HOST/a.tar', force: no}";
        String copy = "{command: 'cp $(find HOST -name state.json) HOST/started', creates: HOST/started}";
        resources(archive("a"), replace.formatted("red"), download, copy);
        apply();
        // A killed apply leaves the state that it wrote at its start.
        try (Stream<Path> files = Files.walk(host)) {
            Path state = files.filter(file -> file.endsWith("state.json"))
                    .findFirst()
                    .orElseThrow();
            Files.write(state, Files.readAllBytes(host.resolve("started")));
        }
        Files.writeString(host.resolve("app/data"), "row");
        Files.writeString(host.resolve("seed"), "row");
        Files.writeString(settings, "row\n", StandardOpenOption.APPEND);
        resources(archive("b"), replace.formatted("green"), download);
        apply();
        resources();

        prune();

        assertThat(Stream.of("app/data", "seed", "settings").map(host::resolve))
                .allSatisfy(file -> assertThat(file).content().contains("row"));
    }

    @Test
    void modeOfAFoundFolderStaysListedWhileAFileNeedsTheFolder() throws IOException {
        Files.createDirectory(host.resolve("found"));
        String file = "{file: HOST/found/a, content: a}";
        resources("{directory: HOST/found, mode: '0710'}", file);
        apply();
        resources(file);

        assertThat(prune()).contains("directory HOST/found");
    }

    private String archive(String version) throws Exception {
        Files.writeString(host.resolve("program"), version);
        Process tar = new ProcessBuilder("tar", "cf", version + ".tar", "program")
                .directory(host.toFile())
                .start();
        assertThat(tar.waitFor()).isZero();
        return "{archive: HOST/app, url: 'file://HOST/" + version + ".tar'}";
    }
}
