package dev.suil.cli.pruning;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import com.sun.net.httpserver.HttpServer;
import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Several archives that fill one folder. */
@Tag(Tier.SUBJECT)
@Tag(Subject.PRUNING)
@Needs(
        linux = true,
        programs = {"curl", "git"})
final class ArchivesInOneFolderTest extends PruningHost {

    private final List<String> downloads = new CopyOnWriteArrayList<>();
    private HttpServer server;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String name = exchange.getRequestURI().getPath();
            downloads.add(name);
            byte[] body = Files.readAllBytes(host.resolve(name.substring(1)));
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stopServing() {
        server.stop(0);
    }

    /** The archive a1.tar has the files a, a.1 and README, each with the text "a1". */
    @BeforeEach
    void releases() throws Exception {
        shell("""
        for name in a b; do for v in 1 2; do
          mkdir $name$v; echo $name$v | tee $name$v/$name $name$v/$name.$v >$name$v/README
          tar cf $name$v.tar -C $name$v .
        done; done""");
    }

    @Test
    void anUpgradeTouchesOnlyItsOwnFilesAndHandlers() throws Exception {
        withHandlers(archive("a1", "notify: a"), archive("b1", "notify: b, remove_old: yes, mode: '0600'"));
        assertThat(apply()).doesNotContain("aside", "old files");
        assertThat(apply()).contains("nothing to do").doesNotContain("old files");
        shell("rm ran");

        withHandlers(archive("a1", "notify: a"), archive("b2", "notify: b, remove_old: yes, mode: '0600'"));
        assertThat(apply()).doesNotContain("aside", "(a*)");

        assertThat(host.resolve("ran")).hasContent("b");
        assertThat(files()).isEqualTo("a=a1 a.1=a1 b=b2 b.2=b2");
        resources(archive("a2", ""), archive("b2", "mode: '0600'"));
        apply();
        assertThat(apply()).contains("old files in HOST/bin (a*)");
        resources(archive("a2", "remove_old: yes"), archive("b2", "mode: '0600'"));
        apply();
        assertThat(files()).isEqualTo("a=a2 a.2=a2 b=b2 b.2=b2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void addingReorderingAndPruningNeverUnpackTheOtherAgain(String staying) throws Exception {
        String a = downloaded("a1");
        String b = downloaded("b1");
        resources(a);
        apply();
        resources(b, a);
        apply();
        resources(a, b);
        assertThat(apply()).contains("nothing to do");

        resources(staying.equals("a") ? a : b);
        assertThat(apply()).doesNotContain("old files");
        assertThat(files()).isEqualTo("a=a1 a.1=a1 b=b1 b.1=b1");
        prune();

        assertThat(files()).isEqualTo("a=a1 a.1=a1".replace("a", staying));
        assertThat(prune()).contains("nothing to do").doesNotContain("archive");
        assertThat(downloads).containsExactly("/a1.tar", "/b1.tar");
        resources();
        prune();
        assertThat(host.resolve("bin")).doesNotExist();
    }

    @Test
    void aLoopAndAnotherModuleShareAFolderThatHasOtherFiles() throws Exception {
        shell("mkdir bin; echo own >bin/own");
        write("data/roles/web.yaml", "modules: [m, n]");
        resources("{archive: HOST/bin, url: 'file://HOST/{{ item }}1.tar', include: '{{ item }}', each: [a, b]}");
        module("n", "resources: [{archive: HOST/bin, url: 'file://HOST/a2.tar', include: [a.2, README]}]");
        suil(0, "apply --all --dry-run --out HOST/saved.json");
        suil(0, "apply --plan HOST/saved.json --confirm");
        assertThat(apply()).contains("nothing to do");
        shell("echo edit >bin/README");

        resources("{file: HOST/bin/b, mode: '0644'}");
        module("n", "resources: []");
        assertThat(prune()).contains("README has changed");

        assertThat(files()).isEqualTo("README=edit b=b1 own=own");
    }

    @Test
    void aFolderThatSuilMadeGoesWithAllItsArchives() throws Exception {
        resources(archive("a1", ""), archive("b1", ""));
        apply();
        resources();

        prune();

        assertThat(host.resolve("bin")).doesNotExist();
        assertThat(prune()).contains("nothing to do").doesNotContain("bin");
    }

    @Test
    void aRollbackLeavesTheOtherArchive() throws Exception {
        resources(archive("a1", ""));
        apply();
        resources(archive("a1", ""), archive("b1", ""));
        apply();
        module("m", """
        resources: [%s, %s]
        handlers: {start: {command: 'test -e HOST/bin/b.1', go_back: yes}}
        """.formatted(archive("b2", "remove_old: yes, notify: start"), archive("a2", "")));

        assertThat(suil(1, "apply --all --confirm")).doesNotContain("aside");

        assertThat(files()).isEqualTo("a=a2 a.1=a1 a.2=a2 b=b1 b.1=b1");
        resources(archive("b1", "remove_old: yes"), archive("a2", ""));
        assertThat(apply()).contains("nothing to do", "old files in HOST/bin (a*)");
    }

    @Test
    void aRollbackOfTheFirstArchiveLeavesTheNewFolderToTheOther() throws Exception {
        module("m", """
        resources: [%s, %s]
        handlers: {start: {command: 'false', go_back: yes}}
        """.formatted(archive("a1", "notify: start"), archive("b1", "")));

        assertThat(suil(1, "apply --all --confirm")).doesNotContain("did not write");

        assertThat(files()).isEqualTo("b=b1 b.1=b1");
    }

    @Test
    void aRollbackBringsBackOldFiles() throws Exception {
        resources(archive("a1", ""), archive("b1", ""));
        apply();
        resources(archive("a1", ""), archive("b2", ""));
        apply();
        module("m", """
        resources: [%s, %s]
        handlers: {start: {command: 'test -e HOST/bin/b.1', go_back: yes}}
        """.formatted(archive("a1", ""), archive("b2", "remove_old: yes, notify: start")));

        suil(1, "apply --all --confirm");

        assertThat(files()).isEqualTo("a=a1 a.1=a1 b=b2 b.1=b1 b.2=b2");
    }

    @Test
    void anEditedIncludeKeepsItsFilesAndCanBeTakenBack() throws Exception {
        resources(archive("a1", ""), archive("b1", ""));
        apply();
        resources("{archive: HOST/bin, url: 'file://HOST/a2.tar', include: a}", archive("b1", ""));
        assertThat(apply()).doesNotContain("aside");

        resources(archive("a1", ""), archive("b1", ""));
        prune();
        assertThat(files()).isEqualTo("a=a1 a.1=a1 b=b1 b.1=b1");

        resources("{archive: HOST/bin, url: 'file://HOST/a2.tar', include: a}", archive("b1", ""));
        prune();
        assertThat(files()).isEqualTo("a=a2 b=b1 b.1=b1");
        assertThat(prune()).contains("nothing to do");
    }

    @Test
    void aMisspeltIncludeFailsBeforeTheOldFilesArePruned() throws Exception {
        resources(archive("a1", ""), archive("b1", ""));
        apply();
        resources(archive("a1", ""), archive("b1", "").replace("b*", "c*"));

        assertThat(suil(0, "apply --all --dry-run --prune --diff full"))
                .contains("files, unless another archive has them");
        assertThat(suil(1, "apply --all --confirm --prune")).contains("the archive has no c*");

        assertThat(files()).isEqualTo("a=a1 a.1=a1 b=b1 b.1=b1");
        resources(archive("a1", ""), archive("b1", ""));
        assertThat(prune()).contains("nothing to do");
    }

    @Test
    void aLoneArchiveWithAnotherIncludeIsStillTheSameOne() throws Exception {
        resources(archive("a1", ""));
        apply();
        resources("{archive: HOST/bin, url: 'file://HOST/a1.tar', include: [a, README]}");

        assertThat(prune()).contains("~ archive HOST/bin ").doesNotContain("aside", "no longer");

        assertThat(host.resolve("bin").toFile().list()).containsOnly(".suil-archive", "a", "a.1", "README");
        assertThat(prune()).contains("old files in HOST/bin");
        assertThat(host.resolve("bin").toFile().list()).containsOnly(".suil-archive", "a", "README");
    }

    @Test
    void wildcardsThatMeetAreNoErrorAndLoseNoFile() throws Exception {
        String whole = "{archive: HOST/bin, url: 'file://HOST/a1.tar', remove_old: yes}";
        resources(whole, "{archive: HOST/bin, url: 'file://HOST/b1.tar', include: [b, 'READ*']}");
        assertThat(apply()).doesNotContain("aside");
        assertThat(apply()).contains("nothing to do");

        resources(whole);
        prune();

        assertThat(files()).isEqualTo("README=b1 a=a1 a.1=a1");
    }

    @Test
    void aNewAddressWithAListOfDigestsCountsWhileAnotherArchiveArrives() throws Exception {
        shell("sha256sum a1.tar a2.tar >SUMS");
        String listed = "checksum: 'sha256:" + address() + "/SUMS'";
        resources(archive("a1", listed));
        apply();

        resources(archive("b1", ""), archive("a2", listed));
        apply();
        assertThat(host.resolve("bin/a")).hasContent("a2");

        resources(archive("a1", listed));
        apply();
        assertThat(host.resolve("bin/a")).hasContent("a1");

        resources(archive("b1", ""), archive("a2", listed));
        apply();
        assertThat(host.resolve("bin/a")).hasContent("a2");
    }

    @Test
    void aDiffComparesEachArchiveWithItself() throws Exception {
        write("data/roles/web.yaml", "modules: [m, n]");
        module("n", "resources: []");
        resources(downloaded("a1"));
        commit();
        resources(downloaded("b1"), downloaded("a1"));
        assertThat(suil(0, "diff")).contains("+ archive HOST/bin (b*)").doesNotContain("~ archive", "- archive");

        commit();
        resources(downloaded("a2"), downloaded("b1"));
        assertThat(suil(0, "diff")).contains("~ archive HOST/bin (a*)").doesNotContain("b1.tar");
        resources(downloaded("b1"));
        assertThat(suil(0, "diff")).contains("- archive HOST/bin (a*)").doesNotContain("(b*)");

        module("n", "resources: [" + downloaded("a1") + "]");
        commit();
        module("n", "resources: []");
        assertThat(suil(0, "diff")).contains("archive HOST/bin", "no longer declared");
    }

    @Test
    void aModuleTestKnowsEachArchive() throws Exception {
        resources(downloaded("a1"), downloaded("b1"));
        write("modules/m/tests/main.yaml", """
        new: {want: {changes: ['archive HOST/bin (a*)', 'archive HOST/bin (b*)']}}
        applied: {state: applied, want: nothing}
        """.replace("HOST", host.toString()));

        suil(0, "test");
    }

    @Test
    void theSameFilesFromTwoArchivesAreAnError() throws Exception {
        String one = "{archive: HOST/bin, url: 'file://HOST/a1.tar', %s}";
        String other = "{archive: HOST/bin, url: 'file://HOST/b1.tar', %s}";
        resources();
        suil(0, "facts --all");
        for (String same : List.of("", "include: 'a*'")) {
            resources(one.formatted(same), other.formatted(same));
            assertThat(suil(3, "validate")).contains("two different declarations: they differ in url", "'include'");
        }
        resources(one.formatted("include: [a, README]"), other.formatted("include: [README/, b]"));
        assertThat(suil(3, "validate")).contains("both include README");
    }

    @Test
    void twoDeclarationsOfOneArchiveStillCombine() throws Exception {
        String same = "{archive: HOST/bin, url: 'file://HOST/a1.tar', mode: '0600'}";
        resources(archive("a1", ""), same);
        assertThat(apply()).containsOnlyOnce("+ archive HOST/bin modules");
        resources(archive("a1", ""), archive("b1", ""), same);

        assertThat(apply()).doesNotContain("~ archive");

        assertThat(files()).isEqualTo("a=a1 a.1=a1 b=b1 b.1=b1");
    }

    private void commit() throws Exception {
        shell("cd ../workspace; git init -q; git add -A; git -c user.name=a -c user.email=a@example.com commit -qm a");
    }

    private static String archive(String release, String more) {
        return "{archive: HOST/bin, url: 'file://HOST/%s.tar', include: '%s*', %s}"
                .formatted(release, release.charAt(0), more);
    }

    private String downloaded(String release) {
        return archive(release, "remove_old: yes").replace("file://HOST", address());
    }

    private String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void withHandlers(String first, String second) throws IOException {
        module("m", """
        resources: [%s, %s]
        handlers: {a: {command: 'echo a >>HOST/ran'}, b: {command: 'echo b >>HOST/ran'}}
        """.formatted(first, second));
    }

    private String files() throws IOException {
        try (Stream<Path> all = Files.list(host.resolve("bin"))) {
            return all.filter(file -> !file.getFileName().toString().startsWith(".suil-archive"))
                    .sorted()
                    .map(file -> file.getFileName() + "="
                            + contentOf(file.toFile(), UTF_8).strip())
                    .collect(Collectors.joining(" "));
        }
    }

    private void shell(String script) throws Exception {
        assertThat(new ProcessBuilder("sh", "-ec", script)
                        .directory(host.toFile())
                        .start()
                        .waitFor())
                .isZero();
    }
}
