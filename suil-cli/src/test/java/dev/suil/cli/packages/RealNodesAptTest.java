package dev.suil.cli.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the use of apt, on a host that counts how often the package index is updated. */
@Tag(Tier.SUBJECT)
@Tag(Subject.PACKAGES)
@Needs(hosts = "web-01")
final class RealNodesAptTest {

    private static final String HOST = "web-01.example.com";

    private final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    private Path scratch;

    private int runs;

    @BeforeEach
    void countingHost() {
        nodes.reset(HOST);
        nodes.shell(
                HOST,
                "rm -rf /var/lib/apt/lists/*; echo 'APT::Update::Pre-Invoke {\"echo renewed >>/var/tmp/renewed\";};'"
                        + " >/etc/apt/apt.conf.d/99count");
    }

    @Test
    void indexIsUpdatedOncePerApplyEvenIfAPackageIsMissing() {
        SuilCommand.Result result = apply("""
                resources:
                  - package: tree
                  - command: touch /etc/between
                    creates: /etc/between
                  - package: no-such-thing
                """);

        assertThat(result.exit()).as(result.all()).isEqualTo(1);
        assertThat(result.all()).contains("Unable to locate package no-such-thing");
        assertThat(renewed())
                .as("once for the plan, in a temporary folder, and once for the apply")
                .isEqualTo(2);
        assertThat(nodes.shell(HOST, "dpkg-query -Wf '${db:Status-Status}' tree"))
                .isEqualTo("installed");
    }

    @Test
    void newSourcesAreReadAndADeletedIndexIsFetchedAgain() {
        SuilCommand.Result result = apply("""
                resources:
                  - package: tree
                  - command: rm -rf /var/lib/apt/lists/* && touch /etc/apt/sources.list && touch /var/tmp/moved
                    creates: /var/tmp/moved
                  - package: less
                """);

        assertThat(result.exit()).as(result.all()).isZero();
        assertThat(renewed()).as("once for the plan, and twice for the apply").isEqualTo(3);
    }

    @Test
    void anIndexIsUpdatedOnlyIfItIsOlderThanAllowed() {
        nodes.shell(HOST, "apt-get -q update");

        assertThat(apply("resources: [{package: tree, cache_valid_time: 86400}]\n")
                        .exit())
                .isZero();
        assertThat(renewed()).isEqualTo(1);

        assertThat(apply("resources: [{package: less, update_cache: yes}]\n").exit())
                .isZero();
        assertThat(renewed()).isEqualTo(2);

        assertThat(apply("resources: [{package: less, update_cache: yes}]\n").all())
                .contains("nothing to do");
        assertThat(renewed()).isEqualTo(2);
    }

    @Test
    void aptRunsOnceForAnInstallUnlessItsIndexIsOutOfDate() {
        nodes.shell(HOST, """
                apt-get -q update
                printf '%s\\n' '#!/bin/sh' 'echo "$*" >>/var/tmp/calls; exec /usr/bin/apt-get "$@"' >/usr/local/bin/apt-get
                chmod +x /usr/local/bin/apt-get""");

        assertThat(apply("resources: [{package: tree}]\n").exit()).isZero();
        assertThat(nodes.shell(HOST, "grep -v -e --print-uris /var/tmp/calls"))
                .as("the calls that are no simulations")
                .hasLineCount(1);
        assertThat(renewed()).isEqualTo(1);

        // The index names a file that the archive no longer has.
        nodes.shell(HOST, packageWith("program", "exit 0") + """

                mkdir /srv/own; cd /srv/own; cp /tmp/program.deb old.deb
                { dpkg-deb -f old.deb; echo 'Filename: ./old.deb'; stat -c 'Size: %s' old.deb
                  echo "SHA256: $(sha256sum <old.deb | cut -c 1-64)"; } >Packages
                touch -d yesterday Packages
                echo 'deb [trusted=yes] copy:/srv/own ./' >/etc/apt/sources.list.d/own.list
                apt-get -q update 2>/dev/null; mv old.deb new.deb; sed -i s/old.deb/new.deb/ Packages""");
        SuilCommand.Result result = apply("resources: [{package: program}]\n");

        assertThat(result.exit()).as(result.all()).isZero();
        assertThat(renewed()).isEqualTo(3);
    }

    @Test
    void failedLookupOfTheNewestVersionIsReportedAsWouldFail() {
        nodes.shell(
                HOST,
                "apt-get -q update && apt-get install -y tree >/dev/null 2>&1;"
                        + " sed -i s/deb.debian/no.debian/ /etc/apt/sources.list");

        SuilCommand.Result dry = run(
                "resources: [{package: tree, latest: yes, update_cache: yes}, {upgrade: all, update_cache: yes}]\n",
                "apply",
                "--dry-run",
                "--node",
                HOST);

        assertThat(dry.exit()).isEqualTo(1);
        assertThat(dry.all())
                .contains("package tree would fail: the package index cannot be updated")
                .contains("upgrade all would fail: the host cannot list its upgrades");
    }

    @Test
    void anUpgradeThatFailsRemovesNoPackageThatWasThereBefore() {
        nodes.shell(HOST, packageWith("library", "exit 0"));
        nodes.shell(HOST, packageWith("program", "exit 0") + "; dpkg -i /tmp/program.deb");
        nodes.shell(
                HOST,
                "sed -i 's/exit 0/exit 7/' /tmp/program/DEBIAN/postinst;"
                        + " sed -i 's/^Version: 1/Version: 2\\nDepends: library/' /tmp/program/DEBIAN/control;"
                        + " mkdir /srv/own; cd /srv/own; dpkg-deb -b /tmp/program . >/dev/null; cp /tmp/library.deb .;"
                        + " for deb in *.deb; do dpkg-deb -f $deb;"
                        + " printf 'Filename: ./%s\\nSize: %s\\nSHA256: %s\\n\\n' $deb $(stat -c %s $deb)"
                        + " $(sha256sum <$deb | cut -c 1-64);"
                        + " done >Packages; echo 'deb [trusted=yes] file:/srv/own ./' >/etc/apt/sources.list.d/own.list;"
                        + " apt-get -q update 2>/dev/null");

        SuilCommand.Result result = apply("resources: [{package: program, latest: yes}]\n");

        assertThat(result.exit()).as(result.all()).isEqualTo(1);
        assertThat(result.all()).contains("left behind: program, half installed", "left behind: library");
        assertThat(nodes.shell(HOST, "dpkg-query -Wf '${Version} ${db:Status-Want} ' program library"))
                .isEqualTo("1 install 2 install");
    }

    @Test
    void repositoryWithADifferentKeyInAnotherFileIsRefused() {
        nodes.shell(HOST, "sed -i 's/^deb /deb [signed-by=\\/etc\\/other.asc] /' /etc/apt/sources.list");

        SuilCommand.Result result = apply("""
                resources:
                  - repository: debian
                    uris: http://deb.debian.org/debian
                    signed_by: /usr/share/keyrings/debian-archive-keyring.gpg
                """);

        assertThat(result.exit()).as(result.all()).isEqualTo(1);
        assertThat(result.all()).contains("would fail: /etc/apt/sources.list has the same repository with another key");
        assertThat(nodes.shell(HOST, "ls /etc/apt/sources.list.d")).isEmpty();
    }

    @Test
    void repositoryOfAListFileIsTakenOverOnceThatFileGoes() {
        nodes.shell(HOST, """
                cp /usr/share/keyrings/debian-archive-keyring.gpg /etc/other.gpg
                sed 's/^deb /deb [signed-by=\\/etc\\/other.gpg] /' /etc/apt/sources.list >/etc/apt/sources.list.d/old.list
                : >/etc/apt/sources.list""");
        String repository = "{repository: debian, uris: 'http://deb.debian.org/debian/', signed_by: %s}";
        String own = repository.formatted("/usr/share/keyrings/debian-archive-keyring.gpg");

        assertThat(run("resources: [" + own + "]", "apply", "--dry-run", "--all")
                        .all())
                .contains("would fail: /etc/apt/sources.list.d/old.list has the same repository");
        assertThat(apply("resources: [{command: touch /done, creates: /done}, " + own + "]")
                        .all())
                .contains("/etc/apt/sources.list.d/old.list has the same repository");
        assertThat(run("resources: [" + repository.formatted("/etc/other.gpg") + "]", "apply", "--dry-run", "--all")
                        .exit())
                .isZero();
        SuilCommand.Result moved =
                apply("resources: [{file: /etc/apt/sources.list.d/old.list, absent: yes}, " + own + "]");
        assertThat(moved.exit()).as(moved.all()).isZero();
    }

    @Test
    void newestVersionsComeFromAnIndexOfTheLastHour() {
        String old = "touch -d '2 hours ago' /var/lib/apt/lists/partial";
        String latest = "resources: [{package: program, latest: yes%s}]";
        nodes.shell(
                HOST,
                ": >/etc/apt/sources.list\n" + published("program", 1, "")
                        + "apt-get -q update; apt-get install program");
        nodes.shell(HOST, published("program", 2, ""));
        assertThat(apply(latest.formatted("")).all()).contains("nothing to do");

        nodes.shell(HOST, old);
        assertThat(apply(latest.formatted(", update_cache: no")).all()).contains("nothing to do");
        assertThat(apply(latest.formatted(", cache_valid_time: 86400")).all()).contains("nothing to do");
        assertThat(run(latest.formatted(""), "apply", "--dry-run", "--all").all())
                .contains("1 -> 2");
        assertThat(nodes.shell(HOST, "apt-cache policy program")).contains("Candidate: 1");
        assertThat(apply(latest.formatted("")).all()).contains("1 changed");

        // A repository that is gone blocks neither the node nor the other repositories.
        nodes.shell(
                HOST,
                published("program", 3, "") + "echo 'deb [trusted=yes] copy:/gone ./' >/etc/apt/sources.list; " + old);
        assertThat(apply("resources: [{upgrade: all}]").all()).contains("newer versions may be missing", "1 changed");
        assertThat(nodes.shell(HOST, "dpkg-query -Wf '${Version}' program")).isEqualTo("3");
        nodes.shell(HOST, old);
        assertThat(apply(latest.formatted("")).all()).contains("newer versions may be missing", "nothing to do");
    }

    @Test
    void pinnedPackagesThatNeedEachOtherComeAndGoTogether() {
        nodes.shell(
                HOST,
                ": >/etc/apt/sources.list\n" + published("library", 1, "") + published("library", 2, "")
                        + published("program", 1, "library (= 1)") + "apt-get -q update");

        SuilCommand.Result result = apply(
                "resources: [{package: program, version: 1, hold: yes}, {package: library, version: 1, hold: yes}]",
                "--set",
                "deployment.workspace=ours");
        assertThat(result.exit()).as(result.all()).isZero();
        assertThat(nodes.shell(HOST, "apt-mark showhold")).isEqualTo("library\nprogram");

        SuilCommand.Result pruned = apply("resources: []", "--prune", "--set", "deployment.workspace=ours");
        assertThat(nodes.shell(HOST, "dpkg-query -Wf '${db:Status-Status} ' program library 2>/dev/null || :"))
                .as(pruned.all())
                .doesNotContain("installed");
    }

    /** Adds a version of a package to a repository on the host. */
    private static String published(String name, int version, String depends) {
        return packageWith(name, "exit 0")
                + """

                sed -i 's/^Version: 1/Version: %2$d%3$s/' control; mkdir -p /srv/own; cd /srv/own
                dpkg-deb -b /tmp/%1$s . >/dev/null
                for deb in *.deb; do
                  dpkg-deb -f $deb; stat -c 'Size: %%s' $deb
                  printf 'Filename: ./%%s\\nSHA256: %%s\\n\\n' $deb $(sha256sum <$deb | cut -c 1-64)
                done >Packages
                touch -d '%2$d minutes' Packages
                echo 'deb [trusted=yes] copy:/srv/own ./' >/etc/apt/sources.list.d/own.list
                """.formatted(name, version, depends.isEmpty() ? "" : "\\nDepends: " + depends);
    }

    @Test
    void unknownPackageCountsAsAbsentEvenWithForce() {
        SuilCommand.Result result = apply("resources: [{package: no-such-thing, absent: yes}]\n", "--force");

        assertThat(result.exit()).as(result.all()).isZero();
    }

    @Test
    void concurrentAptRunIsAwaitedAndNotTreatedAsInterrupted() {
        nodes.shell(HOST, packageWith("slow", "until [ -e /run/go ]; do sleep 0.1; done"));
        nodes.shell(
                HOST,
                "setsid apt-get install -y /tmp/slow.deb >/dev/null 2>&1 &"
                        + " until [ -e /run/slow ]; do sleep 0.1; done; (sleep 5; touch /run/go) >/dev/null 2>&1 &");

        SuilCommand.Result result = apply("resources: [{package: tree}]\n");

        assertThat(result.exit()).as(result.all()).isZero();
        assertThat(result.all()).doesNotContain("interrupted");
        assertThat(nodes.shell(HOST, "dpkg-query -Wf '${db:Status-Status} ' tree slow"))
                .isEqualTo("installed installed");
    }

    @Test
    void aJournalThatDpkgLeftIsCompletedBeforeAnInstall() {
        nodes.shell(HOST, ": >/var/lib/dpkg/updates/0000");

        SuilCommand.Result result = apply("resources: [{package: tree}]\n");

        assertThat(result.exit()).as(result.all()).isZero();
        assertThat(result.all()).contains("interrupted");
        assertThat(nodes.shell(HOST, "ls /var/lib/dpkg/updates; dpkg-query -Wf '${db:Status-Status}' tree"))
                .isEqualTo("installed");
    }

    @Test
    void aPackageThatCannotBeConfiguredIsNamedAndCanBeRemoved() {
        nodes.shell(HOST, packageWith("broken", "exit 7") + "; dpkg -i /tmp/broken.deb || :");

        SuilCommand.Result other = apply("resources: [{package: tree}]\n");
        assertThat(other.exit()).as(other.all()).isEqualTo(1);
        assertThat(other.all()).contains("dpkg: error processing package broken (--configure): ");

        SuilCommand.Result removed = apply("resources: [{package: broken, absent: yes}]\n");
        assertThat(removed.exit()).as(removed.all()).isZero();
        assertThat(removed.all()).contains("1, half installed -> absent");
        assertThat(nodes.shell(HOST, "dpkg-query -Wf '${db:Status-Status}' broken || :"))
                .doesNotContain("half");
    }

    @Test
    void dependentsOfAPackageAreReportedBeforeItIsRemoved() {
        nodes.shell(HOST, "apt-get update -q && apt-get install -y htop >/dev/null 2>&1");

        SuilCommand.Result dry =
                run("resources: [{package: libnl-3-200, absent: yes}]\n", "apply", "--dry-run", "--node", HOST);

        assertThat(dry.all()).contains("htop: installed -> absent, since it needs libnl-3-200");
    }

    @Test
    @Tag(Tier.CI)
    void aDeclaredPackageStaysWhenThePackageThatBroughtItIsRemoved() {
        nodes.shell(HOST, "apt-get update -q && apt-get install -y jq >/dev/null 2>&1");

        SuilCommand.Result result = apply("resources: [{package: libjq1}]\n");
        assertThat(result.exit()).as(result.all()).isZero();
        assertThat(result.all()).contains("installed as a dependency -> manually installed");
        nodes.shell(HOST, "apt-get remove -y jq >/dev/null 2>&1 && apt-get autoremove -y >/dev/null 2>&1");

        assertThat(nodes.shell(HOST, "dpkg-query -Wf '${db:Status-Status}' libjq1"))
                .isEqualTo("installed");
        assertThat(apply("resources: [{package: libjq1}]\n").all()).contains("nothing to do");
    }

    @Test
    void aServiceThatAPackageStartsIsStoppedIfItShouldBeOff() {
        SuilCommand.Result result = apply("""
                resources:
                  - package: unbound
                  - service: unbound
                    running: no
                    enabled: no
                """);

        assertThat(result.exit()).as(result.all()).isZero();
        assertThat(nodes.shell(HOST, "systemctl is-active unbound; systemctl is-enabled unbound || :"))
                .isEqualTo("inactive\ndisabled");
    }

    /** Builds a package under /tmp that runs {@code script} when it is configured. */
    private static String packageWith(String name, String script) {
        return """
                mkdir -p /tmp/%1$s/DEBIAN && cd /tmp/%1$s/DEBIAN
                printf 'Package: %1$s\\nVersion: 1\\nArchitecture: all\\nMaintainer: x <x@example.com>\\nDescription: x\\n' >control
                printf '#!/bin/sh\\ntouch /run/%1$s\\n%2$s\\n' >postinst
                chmod 755 postinst . .. && dpkg-deb --root-owner-group -b /tmp/%1$s /tmp/%1$s.deb >/dev/null
                """.formatted(name, script).strip();
    }

    private int renewed() {
        return Integer.parseInt(nodes.shell(HOST, "grep -c . /var/tmp/renewed"));
    }

    private SuilCommand.Result apply(String module, String... more) {
        String[] arguments = new String[more.length + 2];
        arguments[0] = "--node";
        arguments[1] = HOST;
        System.arraycopy(more, 0, arguments, 2, more.length);
        return run(module, ExampleSite.applyArguments(arguments));
    }

    /** Runs suil in a new workspace, so that only the host has state from earlier runs. */
    private SuilCommand.Result run(String module, String... arguments) {
        Path folder = scratch.resolve("run" + ++runs);
        return ExampleSite.in(folder, nodes.host(HOST))
                .file("data/roles/packages.yaml", "modules: [packages]\n")
                .file("modules/packages/module.yaml", module)
                .node(nodes.host(HOST), "packages", "deploy")
                .suil()
                .run(arguments);
    }
}
