package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.ssh.RunEvent;
import dev.suil.ssh.internal.event.Events;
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
import org.junit.jupiter.params.provider.ValueSource;

/** Going back and pruning take only suil's own files out of a folder. */
@Tag(Tier.CI)
@Tag(Subject.FAILURES)
@Needs(linux = true, programs = "git")
final class DataInFoldersTest {
    private static final String ARCHIVE = "archive: ROOT/%s, url: 'file://ROOT/../%d.tar'";
    private static final String GIT = "git: ROOT/%s, repository: ROOT/../repository, version: v%d";

    private BreakableHost host;

    @BeforeEach
    void host(@TempDir Path folder) throws IOException {
        host = new BreakableHost(folder);
        BreakableHost.shell(folder, HistoryItem.SOURCES);
    }

    @ParameterizedTest
    @ValueSource(strings = {ARCHIVE, GIT})
    void uploadsThatMovedIntoARejectedReleaseStay(String type) throws IOException {
        String next =
                module(release(type, "app-2", 2), "command: mv ROOT/uploads ROOT/app-2/, creates: ROOT/app-2/uploads");
        shell("mkdir uploads; echo photo >uploads/a");

        reject(next, ":");

        assertThat(host.root.resolve("app-2/uploads/a")).hasContent("photo");
        assertThat(host.message()).contains("app-2 stays, because it has files").doesNotContain("the rollback failed");
        host.apply(next);
        assertThat(shell("cat app-2/code app-2/uploads/a")).isEqualTo("2\nphoto\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {ARCHIVE, GIT})
    void upgradeInPlaceGoesBackAroundTheData(String type) throws IOException {
        host.apply(module(release(type, "app", 1)));
        shell("mkdir app/data; echo 1 >app/data/log; echo done >app/data/job");

        reject(
                module(release(type, "app", 2)),
                "cd app; echo 2 >>data/log; rm data/job; echo new >'data/a\\b'; echo more >>lib/same; echo edited >code");

        assertThat(shell("cd app; grep -r '' code data lib | LC_ALL=C sort").lines())
                .containsExactly(
                        "code:1",
                        "data/a\\b:new",
                        "data/log:1",
                        "data/log:2",
                        "lib/only in 1:1",
                        "lib/same:more",
                        "lib/same:same");
        assertThat(shell("cat ../state/aside/*\"$PWD\"/app/code")).isEqualTo("edited\n");
        assertThat(host.message()).contains("app/code was not as suil left it", "/state/aside/");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mv uploads app/", "cp -p app/code old; echo 9 >app/code; touch -r old app/code"})
    void pruningKeepsAFolderWithDataFromTheSameApply(String command) throws IOException {
        shell("mkdir uploads; touch -t 200101010000 uploads/a");
        host.apply(module(release(ARCHIVE, "app", 1), "command: 'cd ROOT; " + command + "', triggers: '1'"));
        String before = shell("find app | sort");

        host.apply(module());

        assertThat(shell("find app | sort")).isEqualTo(before);
        assertThat(host.events.toString()).contains("it has files that suil did not write");
    }

    @ParameterizedTest
    @ValueSource(strings = {ARCHIVE, GIT})
    void pruningRemovesAFolderWithOnlyOwnFiles(String type) throws IOException {
        shell("cd ..; for name in 'a\\b' ' -x ' '*' \"it's\"; do echo odd >\"2/$name\"; done; tar -C 2 -cf 2.tar .");
        host.apply(module(release(type, "app", 1)));
        host.apply(module(release(type, "app", 2), "directory: ROOT/app/etc", "file: ROOT/app/etc/conf, content: a"));

        host.apply(module());

        assertThat(host.root).isEmptyDirectory();
        assertThat(host.folder.resolve("state/folders")).isEmptyDirectory();
    }

    @Test
    void goingBackReturnsTheReleaseThatWasPruned() throws IOException {
        String link = "link: ROOT/current, notify: restart app, target: app-";
        host.apply(module(ARCHIVE.formatted("app-1", 1), link + 1));

        reject(module(ARCHIVE.formatted("app-2", 2), link + 2), ":");

        assertThat(host.root.resolve("current/code")).hasContent("1");
        host.apply(module());
        assertThat(host.root).isEmptyDirectory();
    }

    @Test
    void archiveKeepsTheFilesOfOthersThatItReplaces() throws IOException {
        host.apply(module(release(ARCHIVE, "app", 1)));
        shell("echo precious >app/lib/same; echo data >app/data");

        host.apply(module(release(ARCHIVE, "app", 2)));

        assertThat(shell("grep -rh '' ../state/aside")).isEqualTo("precious\n");
        assertThat(host.events)
                .filteredOn(RunEvent.Notice.class::isInstance)
                .asString()
                .contains("app/lib/same");
    }

    @Test
    void pruningKeepsACheckoutWithACommitOnNoBranch() throws IOException {
        host.apply(module(release(GIT, "app", 1)));
        shell("cd app; echo fix >code; git -c user.name=t -c user.email=t@example.com commit -qam fix");
        host.apply(module(release(GIT, "app", 2)));

        host.apply(module());

        assertThat(shell("git -C app show HEAD@{1}:code")).isEqualTo("fix\n");
    }

    @Test
    @Needs(programs = "/bin/busybox")
    void busyBoxIsEnough() throws IOException {
        shell("for name in awk cp find grep mv rm sed sha256sum sort stat tr xargs; do"
                + " cp /bin/busybox ../bin/$name; done");

        pruningRemovesAFolderWithOnlyOwnFiles(ARCHIVE);
        upgradeInPlaceGoesBackAroundTheData(ARCHIVE);
    }

    @Test
    void purgedFilesComeBackBesideNewOnes() throws IOException {
        shell("mkdir -p conf/sub conf/empty; echo old >conf/sub/old; echo odd >'conf/two\nlines'");

        reject(module("directory: ROOT/conf, purge: yes, notify: restart app"), "echo new >conf/new");

        assertThat(shell("cd conf; cat sub/old new two*; ls -d empty")).isEqualTo("old\nnew\nodd\nempty\n");
    }

    @Test
    void fileWhoseModeGoesBackKeepsItsLatestContent() throws IOException {
        shell("echo 1 >log");

        reject(module("file: ROOT/log, mode: '0600', notify: restart app"), "echo 2 >>log");

        assertThat(shell("cat log; stat -c %a log")).isEqualTo("1\n2\n644\n");
    }

    @Test
    void planSaysThatALargeFolderCannotGoBack() throws IOException {
        shell("mkdir app; cd app; seq 10001 | xargs touch");

        reject(module(release(ARCHIVE, "app", 1)), ":");

        assertThat(host.events)
                .filteredOn(Events.RiskPlanned.class::isInstance)
                .singleElement()
                .asString()
                .contains("cannot roll back", "/app");
        assertThat(host.message()).contains("the rollback failed", "these stay changed: archive");
        assertThat(host.root.resolve("app/10001")).exists();
    }

    /** Applies a module whose restart runs {@code script} and fails, once. */
    private void reject(String module, String script) throws IOException {
        Files.writeString(host.folder.resolve("reject"), "rm ../reject\n" + script + "\nexit 1\n");
        assertThat(host.run(module, false).ok()).isFalse();
    }

    private String release(String type, String name, int version) {
        return type.formatted(name, version) + ", notify: restart app";
    }

    private String module(String... items) {
        return host.module("restart app: {command: 'cd ROOT; [ ! -e ../reject ] || . ../reject'}", items);
    }

    private String shell(String script) throws IOException {
        return BreakableHost.shell(host.root, script);
    }
}
