package dev.suil.cli.pruning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What becomes of things that leave the data. */
@Tag(Tier.VERIFY)
final class PruningTest extends PruningHost {

    @Test
    void leftoverIsListedInEveryFormatUntilItIsPruned() throws IOException {
        resources("{directory: HOST/d}", "{file: HOST/d/a, content: a}", "{link: HOST/d/l, target: a}");
        apply();
        resources();

        assertThat(apply()).contains("file HOST/d/a (can be pruned) module m", "3 leftovers");
        assertThat(suil(0, "apply --all --dry-run --detailed-exit-code")).contains("link HOST/d/l", "directory HOST/d");
        assertThat(suil(0, "apply --all --dry-run --json")).contains("leftover_found", "prunable");
        assertThat(suil(0, "apply --all --dry-run --format markdown"))
                .contains("3 leftovers", "`file HOST/d/a (can be pruned)`");
        assertThat(suil(0, "runs show last --html")).contains("file HOST/d/a (can be pruned)</span>");
        assertThat(host.resolve("d/a")).exists();

        suil(0, "apply --all --dry-run --prune --out " + folder.resolve("plan.json"));
        assertThat(folder.resolve("plan.json")).content().contains("leftovers", "pruned");
        suil(0, "apply --confirm --plan " + folder.resolve("plan.json"));
        assertThat(host.resolve("d")).doesNotExist();
        assertThat(prune()).contains("nothing to do").doesNotContainIgnoringCase("no longer declared");
    }

    @Test
    void whatSuilFoundComesBackAndWhatOthersWroteStays() throws IOException {
        Files.writeString(host.resolve("replaced"), "by hand");
        Files.setPosixFilePermissions(host.resolve("replaced"), PosixFilePermissions.fromString("rw-r-----"));
        Files.writeString(host.resolve("equal"), "a");
        Files.createSymbolicLink(host.resolve("linked"), Path.of("equal"));
        resources(
                "{file: [HOST/replaced, HOST/equal, HOST/linked, HOST/edited], content: a, mode: '0644'}",
                "{file: HOST/password, content: a, prune: no}",
                "{file: HOST/tls, content: '-----BEGIN PRIVATE KEY-----'}",
                "{file: HOST/log}",
                "{directory: HOST/data}");
        apply();
        Files.writeString(host.resolve("edited"), "mine");
        Files.writeString(host.resolve("log"), "rows");
        Files.writeString(host.resolve("data/row"), "mine");
        resources();

        assertThat(prune()).doesNotContain("by hand");

        assertThat(host.resolve("replaced")).hasContent("by hand");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(host.resolve("replaced"))))
                .isEqualTo("rw-r-----");
        assertThat(Files.readSymbolicLink(host.resolve("linked"))).hasToString("equal");
        assertThat(host.resolve("equal")).hasContent("a");
        assertThat(suil(0, "apply --all --confirm --prune -v"))
                .contains("HOST/edited", "HOST/log", "HOST/data (stays", "HOST/password")
                .contains("private key", "nothing to do")
                .doesNotContain("pruned", "waits");
    }

    @Test
    void fileWrittenByHandAtAPrunedPathIsAnOriginalAgain() throws IOException {
        resources("{file: HOST/a, content: a}");
        apply();
        resources();
        prune();
        Files.writeString(host.resolve("a"), "mine");
        resources("{file: HOST/a, content: b}");
        prune();
        resources();
        prune();

        assertThat(host.resolve("a")).hasContent("mine");
    }

    @Test
    void forgottenLeftoverStaysAndIsNoLongerListed() throws IOException {
        resources("{file: [HOST/a, HOST/b, HOST/declared], content: a}");
        apply();
        resources("{file: HOST/declared, content: a}");

        assertThat(suil(1, "forget --all 'file HOST/declared'")).contains("no selected node has the leftover");
        suil(0, "forget --all --dry-run 'file *'");
        suil(0, "forget --all 'file HOST/a'");

        assertThat(prune()).doesNotContain("HOST/a");
        assertThat(host.resolve("a")).exists();
        assertThat(host.resolve("b")).doesNotExist();
    }

    @Test
    void handlerRunsOnceAfterOldAndNewFilesAndAlsoIfItsModuleIsGone() throws IOException {
        String module = """
                resources: [{file: HOST/%s.conf, content: a, notify: index}]
                handlers: {index: {command: 'cd HOST; echo *.conf >>index'}}
                """;
        module("m", module.formatted("old"));
        apply();
        module("m", module.formatted("new"));
        prune();
        write("data/roles/web.yaml", "modules: []");
        prune();

        assertThat(host.resolve("index")).hasContent("old.conf\nnew.conf\n*.conf");
    }

    @Test
    void nameIsFreedForAnotherType() throws IOException {
        resources("{file: HOST/x, content: a}");
        apply();
        resources("{directory: HOST/x}", "{file: HOST/x/y, content: a}");
        prune();
        resources("{link: HOST/x, target: elsewhere}");
        prune();

        assertThat(host.resolve("x")).isSymbolicLink();
    }

    @Test
    void whatAModuleRemovesOrRotatesItselfIsNoLeftover() throws IOException {
        String folders = "{directory: HOST/p, purge: yes}, {directory: HOST/r, rotates: yes}";
        resources(folders, "{file: [HOST/a, HOST/p/1, HOST/r/1], content: a}");
        apply();
        resources(folders, "{file: HOST/a, absent: yes}", "{file: HOST/r/2, content: a}");

        assertThat(prune()).doesNotContainIgnoringCase("no longer declared");
        assertThat(host.resolve("r/1")).exists();
        resources();
        prune();
        assertThat(host.resolve("r")).doesNotExist();
    }

    @Test
    void editsAreTakenBackFromAFileThatWasEditedSince() throws IOException {
        Path conf = Files.writeString(host.resolve("conf"), "#port=1\nsize=1\n");
        Path other = Files.writeString(host.resolve("other"), "a b a\n");
        resources(
                "{line: HOST/conf, text: added}",
                "{line: HOST/conf, text: port=2, match: '^#?port'}",
                "{line: HOST/conf, text: size=2.0, match: ^size}",
                "{block: HOST/conf, content: inside}",
                "{line: HOST/new, text: only, create: yes}",
                "{replace: HOST/other, match: a, text: c}");
        apply();
        Files.writeString(conf, "by hand\n" + Files.readString(conf));
        resources();

        prune();

        assertThat(conf).hasContent("by hand\n#port=1\nsize=1\n");
        assertThat(other).hasContent("a b a\n");
        assertThat(host.resolve("new")).doesNotExist();
        assertThat(prune()).doesNotContainIgnoringCase("no longer declared");
    }

    @Test
    void unpackedArchiveGoesUnlessItsFolderHasOtherFiles() throws Exception {
        Files.writeString(host.resolve("program"), "a");
        assertThat(new ProcessBuilder("tar", "cf", "a.tar", "program")
                        .directory(host.toFile())
                        .start()
                        .waitFor())
                .isZero();
        resources(
                "{directory: HOST/made}",
                "{archive: [HOST/clean, HOST/made, HOST/later, HOST/early], url: 'file://HOST/a.tar'}",
                "{command: 'echo row >HOST/early/data', creates: HOST/early/data}");
        apply();
        Files.writeString(host.resolve("later/data"), "row");
        resources();

        prune();

        assertThat(host.resolve("clean")).doesNotExist();
        assertThat(host.resolve("made")).doesNotExist();
        assertThat(host.resolve("later/data")).exists();
        assertThat(host.resolve("early/data")).exists();
    }

    @Test
    void archiveOfAFailedApplyIsPruned() throws Exception {
        Files.writeString(host.resolve("program"), "a");
        assertThat(new ProcessBuilder("tar", "cf", "a.tar", "program")
                        .directory(host.toFile())
                        .start()
                        .waitFor())
                .isZero();
        resources("{archive: HOST/bad, url: 'file://HOST/a.tar'}", "{command: 'false', creates: HOST/never}");
        suil(1, "apply --all --confirm");
        resources();

        prune();

        assertThat(host.resolve("bad")).doesNotExist();
    }

    @Test
    void commandSaysOnceThatItCannotBeTakenBack() throws IOException {
        resources("{command: touch HOST/made, creates: HOST/made}");
        apply();
        resources();

        assertThat(apply()).contains("cannot be taken back");
        assertThat(apply()).doesNotContainIgnoringCase("no longer declared");
    }

    @Test
    void rulesThatSuilAddedGoFromAnEditedFileOfKeysAndOldOnesStayOut() throws IOException {
        write("data/roles/web.yaml", "modules: [m]\ndeployment: {adopt_access: no}");
        Path keys = Files.writeString(host.resolve("authorized_keys"), "old\nboth\n");
        resources("{file: HOST/authorized_keys, content: \"both\\nadded\\n\"}");
        apply();
        Files.writeString(keys, "both\nadded\nby hand\n");
        resources();

        assertThat(prune()).contains("Access on a - HOST/authorized_keys: added");
        assertThat(keys).hasContent("both\nby hand\n");
    }
}
