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

/** Compares what a dry run says with what apt and systemd then do. */
@Tag(Tier.SUBJECT)
@Tag(Subject.PACKAGES)
@Needs(hosts = "web-01")
final class RealNodesForesightTest {
    private static final String ONE = "web-01.example.com";

    private static final String REPOSITORY = """
        mkdir /srv/repo; cd /srv/repo
        deb() {
          mkdir -p p/DEBIAN p/lib/systemd/system p/opt; echo $2 >p/opt/$1
          printf 'Package: %s\\nVersion: %s\\nArchitecture: all\\nMaintainer: a\\nDescription: a\\n%s\\n' "$1" "$2" "$3" |
            grep . >p/DEBIAN/control
          [ -z "$4" ] || printf '[Service]\\nExecStart=/bin/sleep infinity\\n' >p/lib/systemd/system/$4.service
          dpkg-deb -b p $1$2.deb
          { cat p/DEBIAN/control; echo "Filename: ./$1$2.deb"; stat -c 'Size: %s' $1$2.deb
            printf 'SHA256: %.64s\\n\\n' "$(sha256sum $1$2.deb)"; } >>Packages
          rm -r p
        }
        for v in 1 2 3; do deb vend $v "Depends: vend-common (= $v)" ''; deb vend-common $v '' ''; done
        deb rival 1 'Conflicts: vend' ''; deb mailer 1 '' smtp; deb imap-core 1 '' imap
        rm -f /etc/apt/sources.list.d/*
        cp /etc/apt/sources.list /srv/sources
        echo 'deb [trusted=yes] copy:/srv/repo ./' >/etc/apt/sources.list; apt-get update
        """;

    private final RealNodes nodes = RealNodes.of(ONE);

    @TempDir
    private Path scratch;

    private ExampleSite site;

    @BeforeEach
    void hostWithARepository() {
        nodes.reset(ONE);
        nodes.shell(ONE, REPOSITORY);
        site = ExampleSite.in(scratch, nodes.host(ONE))
                .file("data/roles/own.yaml", "modules: [first, later]\n")
                .file("modules/later/module.yaml", "resources: []\n")
                .node(nodes.host(ONE), "own", "deploy");
    }

    @Test
    void packagesAreSimulatedAsTheyAreInstalled() {
        String vend = "{package: vend, version: '2'}";
        String common = "{package: vend-common, version: '2'}";
        assertThat(run(1, "--dry-run", vend)).contains("apt cannot install vend=2", "Depends: vend-common (= 2)");
        assertThat(run(1, "--dry-run", "{package: vend}, {package: rival}")).contains("Conflicts: vend");
        run(1, "--dry-run", vend + ", {file: /srv/between}, " + common);
        run(0, "--confirm", common + ", {file: /srv/between}, " + vend);
        assertThat(run(0, "--dry-run", common.replace('2', '1'))).contains("removes other packages: vend");
        assertThat(run(0, "--dry-run", "{package: mailer}, {package: rival}")).contains("removes other packages: vend");

        assertThat(run(0, "--confirm", (vend + ", " + common).replace('2', '1')))
                .doesNotContain("removes other");

        assertThat(nodes.shell(ONE, "dpkg-query -Wf '${Version}' vend vend-common"))
                .isEqualTo("11");
    }

    @Test
    void repositoryWithAnotherKeyIsNamed() {
        nodes.shell(ONE, "cp /srv/sources /etc/apt/sources.list; rm /etc/apt/trusted.gpg.d/*");

        assertThat(run(1, "--dry-run", "{package: tree, latest: yes, update_cache: yes}"))
                .contains("bookworm InRelease", "NO_PUBKEY", "key_checksum");
        assertThat(run(1, "--confirm", "{package: tree}")).contains("key_checksum");
    }

    @Test
    void handlerWhoseUnitComesLaterIsRefusedWithAFixThatWorks() {
        site.file("modules/later/module.yaml", "resources: [{package: imap-core}, {service: imap, running: yes}]\n");
        String items = "{package: mailer, notify: restart smtp}, {file: /srv/cert, content: a, notify: %s}";
        assertThat(run(1, "--confirm", items.formatted("restart imap"))).contains("notify 'later/restart imap'");
        assertThat(nodes.shell(ONE, "dpkg-query -W")).doesNotContain("mailer");
        assertThat(run(0, "--dry-run", "{command: 'true', creates: /none}, " + items.formatted("restart imap")))
                .contains("may fail", "later/restart imap");

        assertThat(run(0, "--confirm", items.formatted("later/restart imap"))).doesNotContain("no unit");
    }

    @Test
    void nameThatCronSkipsIsRefusedUnlessTheHostHasIt() {
        String files = "{file: [/etc/cron.daily/a.sh, /etc/cron.daily/b_1], mode: '0755'}";
        assertThat(run(1, "--confirm", files)).contains("a.sh would not work").doesNotContain("b_1 would not work");

        nodes.shell(ONE, "install /dev/null /etc/cron.daily/a.sh");
        assertThat(run(0, "--confirm", files)).contains("a.sh: cron ignores").doesNotContain("b_1: cron ignores");
        assertThat(nodes.shell(ONE, "run-parts --test /etc/cron.daily"))
                .contains("b_1")
                .doesNotContain("a.sh");
    }

    private String run(int exit, String flag, String items) {
        site.file("modules/first/module.yaml", "resources: [" + items + "]\n");
        SuilCommand.Result result = site.suil().run("apply", "--node", ONE, flag);
        assertThat(result.exit()).as(result.all()).isEqualTo(exit);
        return result.all().replaceAll("\\s+", " ");
    }
}
