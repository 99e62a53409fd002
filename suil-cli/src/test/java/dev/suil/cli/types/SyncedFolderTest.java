package dev.suil.cli.types;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.git.Repository;
import dev.suil.cli.testing.PruningHost;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.secret.Age;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A {@code directory} with {@code sync}. */
@Tag(Tier.VERIFY)
@Needs(linux = true, programs = "git")
final class SyncedFolderTest extends PruningHost {

    private static final String SYNC = "{directory: HOST/www, source: dist, sync: yes}";
    private static final String PURGE = "{directory: HOST/www, source: dist, sync: yes, purge: yes}";

    private Path source(String name) {
        return workspace().resolve("modules/m/files/dist").resolve(name);
    }

    private void built(String... names) throws IOException {
        for (String name : names) {
            write("modules/m/files/dist/" + name, name);
        }
    }

    private Path onHost(String name, String text) throws IOException {
        Path file = host.resolve("www").resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private <T> Map<String, T> files(Reader<T> reader) throws IOException {
        Map<String, T> all = new TreeMap<>();
        try (Stream<Path> files = Files.walk(host.resolve("www"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                all.put(host.resolve("www").relativize(file).toString(), reader.read(file));
            }
        }
        return all;
    }

    private interface Reader<T> {
        T read(Path file) throws IOException;
    }

    private Map<String, String> contents() throws IOException {
        return files(Files::readString);
    }

    private Map<String, Object> inodes() throws IOException {
        return files(file -> Files.getAttribute(file, "unix:ino"));
    }

    private String mode(String name) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(host.resolve("www/" + name)));
    }

    private void release(int number) throws IOException {
        for (int i = 0; i < 600; i++) {
            Files.deleteIfExists(source("js/" + i + "-" + (number - 1) + ".js"));
            built("js/" + i + "-" + number + ".js");
        }
        write("modules/m/files/dist/index.html", "release " + number);
    }

    @Test
    void aReleaseIsOneRowAndNeedsNoConsent() throws IOException {
        write("data/roles/web.yaml", "modules: [m]\ndeployment: {prune: reviewed}");
        resources(SYNC);
        release(1);
        apply();
        release(2);

        assertThat(suil(0, "apply --all --dry-run --diff full"))
                .contains("new: HOST/www/js/599-2.js", "removed: HOST/www/js/599-1.js", "-release 1 +release 2");
        assertThat(suil(0, "apply --all --dry-run --json")).contains("HOST/www/js/599-2.js", "HOST/www/js/599-1.js");
        String printed = SuilCommand.in(workspace(), folder)
                .line("suil apply --all --confirm")
                .all();

        assertThat(printed.lines()).hasSizeLessThanOrEqualTo(15);
        assertThat(printed).contains("600 new", "1 changed (index.html)", "600 removed");
        assertThat(contents()).hasSize(601).containsKey("js/0-2.js");
        assertThat(apply()).contains("nothing to do");
    }

    @Test
    void driftIsFoundByContentAndTheHostsVersionIsKept() throws IOException {
        resources(SYNC);
        built("a.txt");
        apply();
        Path file = host.resolve("www/a.txt");
        FileTime time = Files.getLastModifiedTime(file);
        Files.setLastModifiedTime(Files.writeString(file, "b.txt\n"), time);

        assertThat(apply()).contains("-b.txt +a.txt", "the old versions are in");

        assertThat(file).hasContent("a.txt");
    }

    @Test
    void whatOthersHaveWrittenStays() throws IOException {
        resources(SYNC);
        built("index.html", "old/edited.js", "old/plain.js", "gone/plain.js");
        apply();
        onHost("old/edited.js", "a fix");
        onHost("upload.png", "a picture");
        for (String name : new String[] {"old/edited.js", "old/plain.js", "old", "gone/plain.js", "gone"}) {
            Files.delete(source(name));
        }

        assertThat(apply()).contains("old/edited.js: changed on the host -> stays");

        assertThat(contents()).containsOnlyKeys("index.html", "old/edited.js", "upload.png");
        assertThat(host.resolve("www/gone")).doesNotExist();
        assertThat(apply()).contains("nothing to do").doesNotContain("edited.js");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theFirstPurgeNeedsConsentAndSparesWhatIsDeclared(boolean byPlan) throws IOException {
        write("data/roles/web.yaml", "modules: [m]\ndeployment: {prune: yes}");
        built("index.html", "static/a.js");
        onHost("static/x.php", "stray");
        onHost("uploads/2026/a.png", "a picture");
        resources(PURGE, "{directory: HOST/www/uploads}", "{file: HOST/www/static/config.js, content: x}");

        assertThat(suil(1, "apply --all --confirm")).contains("first purge", "static/x.php", "--prune");
        assertThat(contents()).containsOnlyKeys("static/x.php", "uploads/2026/a.png");

        if (byPlan) {
            suil(0, "apply --all --dry-run --out HOST/plan.json");
            suil(0, "apply --plan HOST/plan.json --confirm");
        } else {
            prune();
        }
        onHost("static/deep/y.php", "stray");

        assertThat(apply()).contains("these entries of HOST/www are deleted: static/deep/y.php");
        assertThat(contents()).containsOnlyKeys("index.html", "static/a.js", "static/config.js", "uploads/2026/a.png");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{directory: HOST/www/upload}", "{file: HOST/www/confg}"})
    void aPurgeNeedsConsentForWhatWasDeclared(String misspelt) throws IOException {
        write("data/roles/web.yaml", "modules: [m]\ndeployment: {prune: yes}");
        String uploads = "{directory: HOST/www/uploads}";
        String config = "{file: HOST/www/config}";
        built("index.html");
        resources(PURGE, uploads, config, "{directory: HOST/www/own}", "{file: HOST/www/own/a, content: x}");
        apply();
        onHost("uploads/2026/a.png", "a picture");
        onHost("config", "a password");
        boolean ofFolder = misspelt.contains("directory");
        resources(PURGE, misspelt, ofFolder ? config : uploads);

        for (int run = 0; run < 2; run++) {
            assertThat(suil(1, "apply --all --confirm"))
                    .contains("deletes what is no longer declared: " + (ofFolder ? "uploads/2026/a.png" : "config"))
                    .contains("--prune");
        }
        resources(PURGE, uploads, config);
        apply();
        assertThat(contents()).containsOnlyKeys("index.html", "config", "uploads/2026/a.png");

        resources(PURGE);
        prune();
        assertThat(contents()).containsOnlyKeys("index.html");
        onHost("config", "stray");
        assertThat(apply()).contains("these entries of HOST/www are deleted: config");
    }

    @Test
    void anOldCloneNeverPurgesWhatALaterCommitDeclares() throws IOException {
        resources(PURGE);
        built("index.html");
        Repository git = Repository.in(workspace()).file(".gitignore", ".runs\nfacts\n.suil\n");
        git.commit();
        apply();
        Path clone = folder.resolve("clone");
        git.git("clone", "-q", ".", clone.toString());
        onHost(".env", "a password");
        resources(PURGE, "{file: HOST/www/.env}");
        git.commit();
        apply();

        for (String option : new String[] {"", "", " --prune"}) {
            assertThat(SuilCommand.in(clone, folder)
                            .line("suil apply --all --confirm" + option)
                            .all())
                    .contains("waits", "lacks");
            assertThat(contents()).containsKey(".env");
        }
    }

    @Test
    void aPurgeThatWaitsForOneItemStillAsksForAnother() throws IOException {
        String uploads = "{directory: HOST/www/uploads}";
        String env = "{file: HOST/www/.env}";
        resources(PURGE, uploads);
        built("index.html");
        Repository git = Repository.in(workspace()).file(".gitignore", ".runs\nfacts\n.suil\n");
        git.commit();
        apply();
        Path clone = folder.resolve("clone");
        git.git("clone", "-q", ".", clone.toString());
        onHost("uploads/a.png", "a picture");
        onHost(".env", "a password");
        resources(PURGE, uploads, env);
        git.commit();
        apply();
        SuilCommand old = SuilCommand.in(clone, folder);
        old.line("suil apply --all --confirm");
        Path module = clone.resolve("modules/m/module.yaml");
        Files.writeString(module, Files.readString(module).replace("uploads", "upload"));
        assertThat(old.line("suil apply --all --confirm").all()).contains("waits");

        resources(PURGE, env);
        SuilCommand.in(workspace(), folder).line("suil apply --all --confirm");

        assertThat(contents()).containsKeys("uploads/a.png", ".env");
        resources(PURGE, env, "{directory: HOST/www/upload}");
        assertThat(suil(1, "apply --all --confirm")).contains("no longer declared: uploads/a.png");
    }

    @Test
    void aFolderThatMovesFromTheSourceToAnItemKeepsItsFiles() throws IOException {
        built("index.html", "uploads/a.png", "js/1.js");
        resources(SYNC);
        apply();
        for (String name : new String[] {"uploads/a.png", "uploads", "js/1.js"}) {
            Files.delete(source(name));
        }
        built("js/2.js");
        resources(SYNC, "{directory: HOST/www/uploads}", "{directory: HOST/www/js, mode: '0750'}");

        apply();

        assertThat(contents()).containsOnlyKeys("index.html", "uploads/a.png", "js/2.js");
        assertThat(apply()).contains("nothing to do");
    }

    @Test
    void thePlanNamesEachNewMode() throws IOException {
        built("same", "other");
        resources(SYNC);
        apply();
        write("modules/m/files/dist/other", "new");
        resources("{directory: HOST/www, source: dist, sync: yes, file_mode: '0640'}");

        assertThat(apply()).contains("1 changed (other)", "2 with mode 0640 instead of 0644 (other, same)");
    }

    @Test
    void aFirstPurgeLeavesWhatItsPlanDidNotShow() throws IOException {
        built("index.html");
        resources("{command: 'mkdir HOST/www; touch HOST/www/data', creates: HOST/www}", PURGE);

        apply();

        assertThat(contents()).containsOnlyKeys("index.html", "data");
        assertThat(suil(1, "apply --all --confirm")).contains("first purge");
    }

    @Test
    void aSavedPlanIsBoundToTheSourceAndToWhatItDeletes() throws IOException {
        resources(PURGE);
        built("a.bin");
        apply();
        Files.write(source("a.bin"), new byte[] {0, 1});
        onHost("one", "x");
        suil(0, "apply --all --dry-run --out HOST/plan.json");

        Files.move(host.resolve("www/one"), host.resolve("www/two"));
        assertThat(suil(1, "apply --plan HOST/plan.json --confirm")).contains("no longer");
        Files.move(host.resolve("www/two"), host.resolve("www/one"));
        Files.write(source("a.bin"), new byte[] {0, 2});
        SuilCommand.Result other = SuilCommand.in(workspace(), folder)
                .run("apply", "--plan", host.resolve("plan.json").toString(), "--confirm");
        assertThat(other.exit()).isNotZero();
        assertThat(host.resolve("www/a.bin")).hasContent("a.bin");

        Files.write(source("a.bin"), new byte[] {0, 1});
        suil(0, "apply --plan HOST/plan.json --confirm");
        assertThat(host.resolve("www/a.bin")).hasBinaryContent(new byte[] {0, 1});
    }

    @Test
    void addingOrRemovingSyncRewritesAndDeletesNothing() throws IOException {
        String plain = "{directory: HOST/www, source: dist}";
        resources(plain);
        built("index.html", "js/a.js", "js/b.js", "js/c.js");
        apply();
        Map<String, Object> before = inodes();

        Files.delete(source("js/a.js"));
        resources(SYNC);
        assertThat(apply()).contains("js/a.js (can be pruned)").doesNotContain("js/b.js");
        assertThat(inodes()).isEqualTo(before);

        Files.delete(source("js/b.js"));
        resources(plain);
        apply();
        resources(SYNC);
        apply();
        assertThat(apply()).contains("nothing to do");
        assertThat(inodes()).isEqualTo(before);

        Files.delete(source("js/c.js"));
        prune();
        assertThat(contents()).containsOnlyKeys("index.html", "js/b.js");
    }

    @Test
    void theExecutableBitFollowsTheSourceWithoutARewrite() throws IOException {
        resources(SYNC);
        built("run", "private");
        Files.setPosixFilePermissions(source("run"), PosixFilePermissions.fromString("rwx------"));
        apply();
        assertThat(mode("run")).isEqualTo("rwxr-xr-x");
        Files.setPosixFilePermissions(host.resolve("www/private"), PosixFilePermissions.fromString("rw-r-----"));
        Map<String, Object> before = inodes();

        Files.setPosixFilePermissions(source("run"), PosixFilePermissions.fromString("rw-------"));
        Files.setPosixFilePermissions(source("private"), PosixFilePermissions.fromString("rwx------"));
        apply();

        assertThat(mode("run")).isEqualTo("rw-r--r--");
        assertThat(mode("private")).isEqualTo("rwxr-x---");
        assertThat(inodes()).isEqualTo(before);
    }

    @Test
    void aNearerDeclarationDecidesAMode() throws IOException {
        built("key", "sub/a", "other/a");
        resources(
                "{directory: HOST/www, source: dist, sync: yes, mode: '0750', file_mode: '0640'}",
                "{file: HOST/www/key, mode: '0600'}",
                "{directory: HOST/www/sub, mode: '0700'}");

        apply();

        assertThat(mode("key")).isEqualTo("rw-------");
        assertThat(mode("sub")).isEqualTo("rwx------");
        assertThat(mode("other")).isEqualTo("rwxr-x---");
        assertThat(mode("sub/a")).isEqualTo("rw-r-----");
        assertThat(apply()).contains("nothing to do");
    }

    @Test
    void aFailedHandlerBringsTheOldReleaseBack() throws IOException {
        module("m", """
                resources: [{directory: HOST/www, source: dist, sync: yes, purge: yes, notify: check}]
                handlers: {check: {command: 'test ! -e HOST/www/js/bad.js', go_back: yes}}""");
        built("index.html", "js/old.js", "run", "becomes-folder", "becomes-file/a", "private/a");
        apply();
        Files.setPosixFilePermissions(host.resolve("www/private"), PosixFilePermissions.fromString("rwx------"));
        onHost("stray", "x");
        Map<String, String> before = contents();
        for (String name : "js/old.js becomes-folder becomes-file/a becomes-file private/a private".split(" ", -1)) {
            Files.delete(source(name));
        }
        built("js/bad.js", "more/b.js", "becomes-folder/a", "becomes-file");
        write("modules/m/files/dist/index.html", "new");
        Files.setPosixFilePermissions(source("run"), PosixFilePermissions.fromString("rwx------"));

        suil(1, "apply --all --confirm");

        assertThat(contents()).isEqualTo(before);
        assertThat(host.resolve("www/more")).doesNotExist();
        assertThat(mode("private")).isEqualTo("rwx------");
        assertThat(mode("run")).isEqualTo("rw-r--r--");
        Files.delete(source("js/bad.js"));
        assertThat(apply()).contains("these entries of HOST/www are deleted: stray");
        assertThat(host.resolve("www/js/old.js")).doesNotExist();
    }

    @Test
    void removalsWaitForACheckoutThatIsBehind() throws IOException {
        resources(SYNC);
        built("index.html");
        Repository git = Repository.in(workspace()).file(".gitignore", ".runs\nfacts\n.suil\n");
        String first = git.commit();
        apply();
        built("later.js");
        git.commit();
        apply();
        git.git("checkout", "-q", first);

        assertThat(apply()).contains("old files in HOST/www", "waits").doesNotContain("nothing to do");
        assertThat(contents()).containsKey("later.js");

        suil(0, "apply --all --confirm --prune-anyway 'old files in HOST/www'");
        assertThat(contents()).containsOnlyKeys("index.html");
    }

    @Test
    void aSecondCloneReleasesABuildThatGitIgnores() throws IOException {
        resources(SYNC);
        built("index.html", "js/1.js");
        Repository git = Repository.in(workspace()).file(".gitignore", ".runs\nfacts\n.suil\ndist\n");
        git.commit();
        apply();
        Path clone = folder.resolve("clone");
        git.git("clone", "-q", ".", clone.toString());
        new Repository(clone).file("modules/m/files/dist/index.html", "2").file("modules/m/files/dist/js/2.js", "2");

        SuilCommand.Result result = SuilCommand.in(clone, folder).line("suil apply --all --confirm");

        assertThat(result.exit()).as(result.all()).isZero();
        assertThat(result.all()).doesNotContain("uncommitted", "waits");
        assertThat(contents()).containsOnlyKeys("index.html", "js/2.js");
    }

    @Test
    void diffShowsOneRow() throws IOException {
        resources(SYNC);
        built("index.html", "a.js");
        Repository.in(workspace()).commit();
        Files.move(source("a.js"), source("b.js"));
        write("modules/m/files/dist/index.html", "new");

        assertThat(suil(0, "diff HEAD"))
                .containsOnlyOnce("directory HOST/www")
                .contains("1 new (b.js)", "1 removed (a.js)", "-index.html +new");
    }

    @Test
    void pruningTakesItsFilesAndThenTheFolderOnceOthersHaveLeft() throws IOException {
        resources(SYNC);
        built("index.html", "js/a.js");
        Files.createSymbolicLink(source("home"), Path.of("index.html"));
        apply();
        Path upload = onHost("js/upload", "x");
        resources("{file: HOST/other}");

        assertThat(prune()).contains("did not write");
        assertThat(contents()).containsOnlyKeys("js/upload");

        Files.delete(upload);
        prune();
        assertThat(host.resolve("www")).doesNotExist();
    }

    @Test
    void aFolderWithFilesOfOthersDoesNotGiveWay() throws IOException {
        resources(SYNC);
        built("docs");
        onHost("docs/notes", "x");

        assertThat(suil(1, "apply --all --confirm")).contains("HOST/www/docs is a directory", "docs/notes");
        assertThat(contents()).containsOnlyKeys("docs/notes");
    }

    @Test
    void aLinkOnTheHostIsReplacedAndNotFollowed() throws IOException {
        resources(SYNC);
        built("index.html", "js/a.js");
        apply();
        Path outside = Files.move(host.resolve("www/js"), host.resolve("outside"));
        Files.createSymbolicLink(host.resolve("www/js"), outside);
        Files.move(source("js/a.js"), source("js/b.js"));

        assertThat(suil(0, "apply --all --dry-run")).contains("folders take the place of these links in HOST/www: js");
        apply();

        assertThat(outside.toFile().list()).containsExactly("a.js");
        assertThat(contents()).containsOnlyKeys("index.html", "js/b.js");
    }

    @Test
    void aChangedFileThatHadASecretShowsNoLines() throws IOException {
        Age.NewKey key = Age.newKey();
        write(".env", "SUIL_AGE_KEY=" + key.identity() + "\nSUIL_AGE_RECIPIENT=" + key.recipient());
        String encrypted =
                SuilCommand.in(workspace(), folder).run("encrypt", "hunter22").out();
        write("data/nodes/a.yaml", "role: web\nm:\n  password: " + encrypted);
        resources("{directory: HOST/www}", "{file: HOST/www/config, content: 'key {{ password }}'}");
        apply();
        assertThat(host.resolve("www/config")).hasContent("key hunter22");
        write("data/nodes/a.yaml", "role: web");
        built("config");
        resources(SYNC);

        assertThat(suil(0, "apply --all --dry-run --diff full"))
                .contains("config")
                .doesNotContain("hunter22");
    }

    @Test
    void mistakesAreRefusedBeforeTheHostIsChanged() throws IOException {
        resources("{directory: HOST/www, sync: yes}");
        assertThat(suil(3, "validate")).contains("'sync' needs a 'source'");
        resources(SYNC);
        assertThat(suil(3, "apply --all --confirm")).contains("dist");
        Files.createDirectories(source("empty"));
        assertThat(suil(3, "apply --all --confirm")).contains("dist");
        built("config.js", "js/a.js");
        for (String other : new String[] {
            "{file: HOST/www/config.js, content: x}",
            "{directory: HOST/www/js, purge: yes}",
            "{directory: HOST/www, purge: yes}",
            "{line: HOST/www/js/a.js, text: x}"
        }) {
            resources(SYNC, other);
            assertThat(suil(3, "apply --all --confirm")).contains("undo each other");
        }
        resources("{directory: /etc/sudoers.d, source: dist, sync: yes}");
        assertThat(suil(3, "validate")).contains("leave out 'sync'");
        assertThat(host.resolve("www")).doesNotExist();
    }
}
