package dev.suil.cli.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.connections.Fault;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.types.packages.AptTrials;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Several modules that install: how often apt is asked, its cache, and the early downloads. */
@Tag(Tier.SUBJECT)
@Tag(Subject.PACKAGES)
@Needs(hosts = {"web-01", "web-03@trixie"})
final class RealNodesTransactionsTest {

    private static final String DEBIAN_12 = "web-01.example.com";
    private static final String DEBIAN_13 = "web-03.example.com";
    private static final String DOWNLOADED = "[ $(ls /var/cache/apt/suil.*/later.*/done | wc -l) = 2 ]";
    private static final String STUCK = "[ -e /run/stuck ]";
    private static final String NO_CACHE = """
            rm /var/cache/apt/*.bin
            cat >/etc/apt/apt.conf.d/clean <<'E'
            Dir::Cache::pkgcache ""; Dir::Cache::srcpkgcache "";
            DPkg::Post-Invoke { "rm -f /var/cache/apt/archives/*.deb /var/cache/apt/archives/partial/*.deb"; };
            E""";

    private final RealNodes nodes = RealNodes.of(DEBIAN_12, DEBIAN_13);

    @TempDir
    private Path scratch;

    private String host = DEBIAN_12;

    @ParameterizedTest
    @ValueSource(strings = {DEBIAN_12, DEBIAN_13})
    void laterPackagesComeOnceWhileAnEarlierStepRuns(String name) {
        host = name;
        ExampleSite site = site(DOWNLOADED, "true");
        int before = downloads();

        site.apply("--all");

        assertThat(downloads() - before)
                .isEqualTo(Integer.parseInt(shell("grep -c ' install ' /var/tmp/dpkg.log")))
                .isGreaterThan(3);
        assertThat(shell("cat /var/tmp/calls").lines())
                .as("a question and an install for each module, and one list of the downloads")
                .hasSize(7)
                .noneMatch(call -> call.contains(" -s "));
        assertNothingIsLeft();
    }

    @Test
    void hostWithoutACacheParsesItsIndexOnceForEachStage() {
        ExampleSite site = site(DOWNLOADED, "true");
        shell(NO_CACHE);
        String files = "find /var/cache/apt /var/lib/apt /var/tmp/tmp.* -printf '%p %T@\\n' 2>/dev/null | sort";
        String before = shell(files);

        assertThat(site.suil().run("apply", "--all", "--dry-run").exit()).isZero();
        assertThat(parsed()).as("the read and the plan").isEqualTo(2);
        assertThat(shell(files)).isEqualTo(before);

        site.apply("--all");
        assertThat(parsed())
                .as("the list of downloads starts beside the first install")
                .isBetween(3, 4);
        assertNothingIsLeft();
        assertThat(shell("ls /var/cache/apt")).isEqualTo("archives");
    }

    @Test
    void damagedDownloadIsFetchedAgain() {
        String damage =
                "for f in /var/cache/apt/suil.*/*/partial/*.deb; do printf x | dd of=$f conv=notrunc || exit; done";

        site(DOWNLOADED, damage).apply("--all");

        assertNothingIsLeft();
    }

    @Test
    void installDoesNotWaitForAStuckDownload() {
        stuckSite("true").apply("--all");

        assertThat(shell("dpkg-query -Wf '${db:Status-Status} ' jq htop")).isEqualTo("installed installed");
        assertNothingIsLeft();
    }

    @Test
    void failureEndsTheDownload() {
        SuilCommand.Result result = stuckSite("false").suil().run(ExampleSite.applyArguments("--all"));

        assertThat(result.exit()).as(result.all()).isEqualTo(1);
        assertThat(shell("ls /run/stuck /usr/bin")).contains("/run/stuck").doesNotContain("htop");
        assertNothingIsLeft();
    }

    @Test
    void interruptionEndsTheDownload() throws IOException, InterruptedException {
        Path printed = scratch.resolve("printed");
        Process suil = stuckSite("until [ -e /run/go ]; do sleep 0.1; done")
                .suil()
                .start(printed, ExampleSite.applyArguments("--all"));
        RealNodes.await(
                "the download", () -> !shell("ls /run/stuck 2>/dev/null || :").isEmpty());

        Fault.INTERRUPTED.strike(nodes, host, suil);
        shell("touch /run/go");

        assertThat(suil.waitFor()).isNotZero();
        assertNothingIsLeft();
    }

    @Test
    void nothingIsDownloadedEarlyAfterAChangeOfTheRepositories() {
        site("true", "[ $(ls -d /var/cache/apt/suil.*/later.* | wc -l) = 1 ]")
                .file(
                        "modules/three/module.yaml",
                        "resources: [{file: /etc/apt/preferences.d/own, content: ''}, {package: htop}]\n")
                .apply("--all");
    }

    @ParameterizedTest
    @ValueSource(strings = {DEBIAN_12, DEBIAN_13})
    void listOfDownloadsGivesTheAnswersOfTheSimulation(String name) {
        host = name;
        nodes.reset(host);
        shell("apt-get install -y tree; apt-get install -y --download-only jq");
        String script = AptTrials.INSTANCE.script(Stream.of(
                        "tree", "jq tree", "g++", "unattended-upgrades", "no-such-thing", "sysvinit-core")
                .map(words -> new AptTrials.Key(List.of(words.split(" ", -1)), false, "", List.of()))
                .toList());
        String sorted = "{ " + script + "} | awk '{ print n + 0, $0 } /^end$/ { n++ }' | sort";

        String listed = shell(sorted);
        wrap("apt-get", "case $* in *--print-uris*) exit 100 ;; esac");

        assertThat(listed)
                .contains("1 installs libjq1", "2 installs g++", "4 missing")
                .containsPattern("5 (removes|unmet)")
                .isEqualTo(shell(sorted));
    }

    @Test
    void laterModuleHidesNoRemovalOfAnEarlierOne() {
        ExampleSite site = site("true", "true")
                .file("modules/two/module.yaml", "resources: [{package: program}]\n")
                .file("modules/three/module.yaml", "resources: [{package: polite}]\n");
        shell("""
                mkdir /srv/own; cd /srv/own
                add() { printf 'Package: %s\\nVersion: 1\\nArchitecture: all\\nFilename: ./%s.deb\\nSize: 1\\n%s\\n\\n' $1 $1 "$2"; }
                { add program 'Depends: rude | polite'; add rude 'Conflicts: iputils-ping'; add polite 'Section: misc'; } >Packages
                echo 'deb [trusted=yes] file:/srv/own ./' >/etc/apt/sources.list.d/own.list
                apt-get -q update 2>/dev/null""");

        assertThat(shell("apt-get -s install program polite")).doesNotContain("Remv");
        assertThat(site.suil().run("apply", "--all", "--dry-run").all()).contains("iputils-ping");
    }

    /** Three modules that install. After its package, the first waits until {@code ready} holds, and runs {@code then}. */
    private ExampleSite site(String ready, String then) {
        nodes.reset(host);
        wrap("apt-get", "echo \"$*\" | tr '\\n' ' ' >>/var/tmp/calls; echo >>/var/tmp/calls");
        wrap("apt-cache", "");
        shell("echo 'log /var/tmp/dpkg.log' >/etc/dpkg/dpkg.cfg");
        return ExampleSite.in(scratch, nodes.host(host))
                .node(nodes.host(host), "own", "deploy")
                .file("data/roles/own.yaml", "modules: [one, two, three]\n")
                .file("modules/one/module.yaml", first(ready, then))
                .file("modules/two/module.yaml", "resources: [{package: jq}]\n")
                .file("modules/three/module.yaml", "resources: [{package: htop}]\n");
    }

    private static String first(String ready, String then) {
        return """
                resources:
                  - package: tree
                  - command: |
                      set -e
                      for try in $(seq 600); do ! %1$s || break; sleep 0.1; done
                      %1$s
                      %2$s
                      touch /run/waited
                    creates: /run/waited
                """.formatted(ready, then);
    }

    private ExampleSite stuckSite(String then) {
        ExampleSite site = site(STUCK, then);
        shell("printf '#!/bin/sh\\ntouch /run/stuck; sleep 9999\\n' >/usr/lib/apt/apt-helper");
        return site;
    }

    /** Runs {@code line} before each call of a program of apt, and logs what the call does with its cache. */
    private void wrap(String program, String line) {
        shell("""
                cat >/usr/local/bin/%1$s <<'E'
                #!/bin/sh
                %2$s
                [ ! -e /etc/apt/apt.conf.d/clean ] || exec /usr/bin/%1$s -o Debug::pkgCacheGen=1 "$@" 2>>/var/tmp/cache.log
                exec /usr/bin/%1$s "$@"
                E
                chmod +x /usr/local/bin/%1$s""".formatted(program, line));
    }

    /** How often apt has parsed the index since the last call. */
    private int parsed() {
        return Integer.parseInt(
                shell("grep -c 'srcpkgcache.bin is NOT valid' /var/tmp/cache.log; rm /var/tmp/cache.log"));
    }

    private int downloads() {
        return Integer.parseInt(nodes.outside(host, "grep -c 'GET .*[.]deb ' \"${SSH_CONFIG%/*}/mirror.log\" || :"));
    }

    private void assertNothingIsLeft() {
        String left =
                "pgrep -f 'suil-[d]ownload|sleep 999[9]'; find /var/cache/apt -name 'suil.*' -o -path '*/partial/*' || :";
        RealNodes.await("the end of the downloads", () -> shell(left).isEmpty());
    }

    private String shell(String line) {
        return nodes.shell(host, line);
    }
}
