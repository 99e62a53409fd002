package dev.suil.cli.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the real package managers of other OS families on a Debian host that reports another family. They do not
 * install another OS on it, but manage packages and repositories of their own as they would elsewhere.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(Tier.SUBJECT)
@Tag(Subject.PACKAGES)
@Needs(hosts = "web-02", packages = RealNodesFamiliesTest.TOOLS)
final class RealNodesFamiliesTest {

    private static final String HOST = "web-02.example.com";
    static final String TOOLS = "dnf rpm createrepo-c gpg gpg-agent zypper pacman-package-manager";
    private static final String CONF = "/etc/dnf/dnf.conf";
    private static final Path SCRIPTS = Path.of("src/test/resources/nodes/families");

    private final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    private Path scratch;

    @BeforeAll
    void tools() {
        nodes.shell(
                HOST,
                "apt-get -q update && DEBIAN_FRONTEND=noninteractive apt-get -q -y install --no-install-recommends "
                        + TOOLS);
        run("rpm.sh", "");
    }

    @Test
    void dnfInstallsUpgradesDowngradesAndRemoves() {
        become("ID=rocky\nVERSION_ID=9\n");
        applied("{package: suil-tool, version: 1.0-1}", "suil-tool-1.0-1.noarch");
        applied("{upgrade: all}", "suil-tool-1.1-1.noarch");
        applied("{package: suil-tool, version: 1.0-1}", "suil-tool-1.0-1.noarch");
        applied("{package: suil-tool, latest: yes}", "suil-tool-1.1-1.noarch");
        applied("{package: suil-tool, version: '1.0*'}", "suil-tool-1.0-1.noarch");
        applied("{package: suil-virtual}", "suil-tool-1.0-1.noarch");
        applied("{package: [suil-other, suil-tool]}", "suil-other-1.1-1.noarch\nsuil-tool-1.0-1.noarch");
        applied("{package: [suil-other, suil-tool], absent: yes}", "");
        applied("{package: never-heard-of, absent: yes}", "");
        refused("no-such-thing", "no-such-thing");
    }

    @Test
    void dnfAcceptsTheKeyOfASignedIndexWithoutTrustingItForPackages() {
        become("ID=rocky\nVERSION_ID=9\n");
        nodes.shell(HOST, """
                set -e
                cp -a /srv/repo /srv/signed
                export GNUPGHOME=$(mktemp -d)
                gpg -q --batch --passphrase '' --quick-generate-key signed@example.com rsa2048
                gpg --armor --export >/srv/signed/key
                gpg --armor --detach-sign /srv/signed/repodata/repomd.xml
                printf '%s\\n' '[signed]' baseurl=file:///srv/signed gpgkey=file:///srv/signed/key repo_gpgcheck=1 gpgcheck=0 \\
                  >/etc/yum.repos.d/signed.repo
                rpm -i /srv/repo/suil-tool-1.0-1.noarch.rpm
                """);
        try {
            applied("{upgrade: all}", "suil-tool-1.1-1.noarch", false);
        } finally {
            nodes.shell(HOST, "rm /etc/yum.repos.d/signed.repo; rpm -e suil-tool");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"dnf", "dnf5", "yum"})
    void dnfAndItsStandInsNeverMissAnUpdate(String program) {
        become("ID=rocky\nVERSION_ID=9\n");
        try {
            standIn(program);
            applied("{package: suil-tool}", "suil-tool-1.1-1.noarch");
            applied("{package: suil-tool, version: '0:1.0-1'}", "suil-tool-1.0-1.noarch");
            refused("[suil-other, no-such-thing]", "no-such-thing");

            // The host's default lets dnf skip the repository.
            nodes.shell(HOST, "rm -rf /var/cache/dnf/*; mv /srv/repo /srv/away; echo skip_if_unavailable=1 >>" + CONF);
            failed("{upgrade: all}", "cannot list its upgrades");
            failed("{package: suil-tool, latest: yes}", "cannot list its upgrades");
            nodes.shell(HOST, "mv /srv/away /srv/repo");
            applied("{package: suil-tool.noarch, latest: yes}", "suil-tool-1.1-1.noarch", false);

            nodes.shell(HOST, "rpm -U --oldpackage /srv/repo/suil-tool-1.0-1.noarch.rpm; rm -rf /var/cache/dnf/*");
            assertThat(site("{upgrade: all, update_cache: yes}")
                            .suil()
                            .run(ExampleSite.applyArguments("--node", HOST))
                            .all())
                    .contains("suil-tool: 1.0-1 -> 1.1-1")
                    .doesNotContain("absent");
            applied("{package: suil-tool, absent: yes}", "", false);
        } finally {
            nodes.shell(
                    HOST,
                    "rm -f /usr/local/bin/dnf /usr/local/bin/yum; [ ! -e /srv/away ] || mv /srv/away /srv/repo;"
                            + " [ -e /usr/bin/dnf ] || mv /usr/lib/dnf.real /usr/bin/dnf;"
                            + " sed -i /^skip_if/d " + CONF + "; rpm -e suil-tool || :");
        }
    }

    private void standIn(String program) {
        if (!program.equals("dnf")) {
            String path = program.equals("yum") ? "/usr/local/bin/yum" : "/usr/local/bin/dnf";
            nodes.copy(HOST, SCRIPTS.resolve(program + ".sh"), path);
            nodes.shell(HOST, "chmod 755 " + path);
        }
        if (program.equals("yum")) {
            nodes.shell(HOST, "cp /usr/bin/dnf /usr/lib/dnf.real && rm /usr/bin/dnf");
        }
    }

    @Test
    void zypperInstallsUpgradesDowngradesAndRemoves() {
        become("ID=sles\nVERSION_ID=15.5\n");
        applied("{package: suil-tool, version: 1.0-1}", "suil-tool-1.0-1.noarch");
        applied("{upgrade: all}", "suil-tool-1.1-1.noarch");
        applied("{package: suil-tool, version: 1.0-1}", "suil-tool-1.0-1.noarch");
        applied("{package: suil-tool, latest: yes}", "suil-tool-1.1-1.noarch");
        applied("{package: suil-tool, version: '1.0'}", "suil-tool-1.0-1.noarch");
        applied("{package: suil-virtual}", "suil-tool-1.0-1.noarch");
        applied("{package: [suil-other, suil-tool]}", "suil-other-1.1-1.noarch\nsuil-tool-1.0-1.noarch");
        applied("{package: [suil-other, suil-tool], absent: yes}", "");
        applied("{package: never-heard-of, absent: yes}", "");
        refused("no-such-thing", "no-such-thing");
    }

    @Test
    void pacmanInstallsUpgradesAndRemoves() {
        become("ID=arch\n");
        run("pacman.sh", "1.0-1");
        applied("{package: suil-tool}", "suil-tool 1.0-1");
        run("pacman.sh", "1.1-1");
        // -yy forces an update: an index that changes within a second keeps its timestamp
        nodes.shell(HOST, "pacman -Syy");
        applied("{upgrade: all}", "suil-tool 1.1-1");
        applied("{package: suil-tool, latest: yes}", "suil-tool 1.1-1");
        applied("{package: suil-virtual}", "suil-tool 1.1-1");
        applied("{package: [suil-other, suil-tool]}", "suil-other 1.1-1\nsuil-tool 1.1-1");
        applied("{package: [suil-other, suil-tool], absent: yes}", "");
        applied("{package: never-heard-of, absent: yes}", "");
        refused("no-such-thing", "no-such-thing");
    }

    /** Applies one item twice. The second apply must have nothing to do. */
    private void applied(String item, String installed) {
        // With --force, suil repeats operations that are already done. That must not fail.
        applied(item, installed, true);
    }

    private void applied(String item, String installed, boolean force) {
        ExampleSite site = site(item);
        SuilCommand.Result first = site.suil()
                .run(
                        force
                                ? ExampleSite.applyArguments("--node", HOST, "--force")
                                : ExampleSite.applyArguments("--node", HOST));
        assertThat(first.exit()).as(first.all()).isZero();
        String list = "if grep -q arch /etc/os-release; then pacman -Q; else rpm -qa | grep -v suil-base; fi | sort";
        assertThat(nodes.shell(HOST, list)).as(item).isEqualTo(installed);
        SuilCommand.Result second = site.suil().run(ExampleSite.applyArguments("--node", HOST));
        assertThat(second.all()).contains("nothing to do");
    }

    private void refused(String name, String output) {
        failed("{package: " + name + "}", output);
    }

    private void failed(String item, String output) {
        SuilCommand.Result result = site(item).suil().run(ExampleSite.applyArguments("--node", HOST));
        assertThat(result.exit()).as(result.all()).isEqualTo(1);
        assertThat(result.all()).contains(output).doesNotContain("\tat ");
    }

    private ExampleSite site(String item) {
        try {
            Path folder = Files.createTempDirectory(scratch, "site");
            return ExampleSite.in(folder, nodes.host(HOST))
                    .file("data/roles/packages.yaml", "modules: [packages]\n")
                    .file("modules/packages/module.yaml", "resources:\n  - " + item + "\n")
                    .node(nodes.host(HOST), "packages", "deploy");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void become(String osRelease) {
        nodes.shell(HOST, "rm -f /etc/os-release && printf '%s' '" + osRelease + "' >/etc/os-release");
    }

    private void run(String script, String argument) {
        nodes.copy(HOST, SCRIPTS.resolve(script), "/root/" + script);
        nodes.shell(HOST, "sh /root/" + script + " " + argument);
    }
}
