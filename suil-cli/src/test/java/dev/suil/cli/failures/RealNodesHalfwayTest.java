package dev.suil.cli.failures;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a host is like between the steps of an apply, and after one that did not reach its end. */
@Tag(Tier.SUBJECT)
@Tag(Subject.FAILURES)
@Needs(hosts = "web-01")
final class RealNodesHalfwayTest {

    private static final String HOST = "web-01.example.com";

    private static final String MOUNT = "{mount: /mnt/%s, device: tmpfs, type: tmpfs, mounted: yes}";

    private static final String REJECTED = "{line: /etc/fstab, text: '# bad', notify: restart picky}";

    private final RealNodes nodes = RealNodes.of(HOST);

    private ExampleSite site;

    @BeforeEach
    void cleanHost(@TempDir Path scratch) {
        nodes.reset(HOST);
        site = ExampleSite.in(scratch, nodes.host(HOST))
                .file("data/roles/own.yaml", "{modules: [own, later], deployment: {workspace: ours}}")
                .file("modules/later/module.yaml", "resources: []")
                .node(nodes.host(HOST), "own", "deploy");
    }

    private String apply(int exit, String... items) {
        site.file("modules/own/module.yaml", "resources: [" + String.join(", ", items) + "]");
        SuilCommand.Result result = site.suil().run(ExampleSite.applyArguments("--all", "--prune"));
        assertThat(result.exit()).as(result.all()).isEqualTo(exit);
        return result.all().replaceAll("\\s+", " ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"own", "later"})
    void strangerNeverReadsANewFileThatEndsUpPrivate(String module) {
        String creating = """
                {line: /srv/line, text: word, create: yes}, {block: /srv/block, content: word, create: yes},
                  {line: /srv/symbolic, text: word, create: yes}, {line: /srv/owned, text: word, create: yes},
                  {file: /srv/whole, content: word}, {file: /srv/whole-owned, content: word},
                  {line: /srv/open, text: word, create: yes}, {line: /srv/ann/own, text: word, create: yes, as: ann},
                  {command: 'runuser -u nobody -- grep -rsl word /srv >/run/seen; :', creates: /run/seen}""";
        String closing = """
                {user: shop}, {each: [line, block, whole], file: '/srv/{{ item }}', mode: '0600'},
                  {file: /srv/symbolic, mode: go-rwx}, {file: /srv/open, mode: '0644', owner: shop},
                  {each: [owned, whole-owned, ann/own], file: '/srv/{{ item }}', mode: '0640', owner: shop, group: shop}""";
        nodes.shell(HOST, "useradd -m ann; install -d -o ann /srv/ann");
        site.file("modules/later/module.yaml", "resources: [" + (module.equals("later") ? closing : "") + "]");

        apply(0, module.equals("own") ? creating + ", " + closing : creating);

        assertThat(nodes.shell(HOST, "cat /run/seen")).isEqualTo("/srv/open");
        assertThat(nodes.shell(HOST, "cd /srv; stat -c '%a %U' line symbolic owned whole-owned ann/own open"))
                .isEqualTo("600 root\n600 root\n640 shop\n640 shop\n640 shop\n644 shop");
    }

    @Test
    void laterModeTakesNothingFromTheStepsBeforeIt() {
        nodes.shell(HOST, """
                useradd -m ann; cd /tmp; cp /bin/true tool; echo word >seed; tar -cf /run/a.tar tool seed
                echo '[Service]
                User=ann
                Type=oneshot
                RemainAfterExit=yes
                ExecStart=cat /srv/settings' >/etc/systemd/system/reader.service""");

        apply(
                0,
                "{file: /srv/program, url: 'file:///bin/true'}, {file: /srv/symbolic, url: 'file:///bin/true'}",
                "{archive: /srv/shop, url: 'file:///run/a.tar'}",
                "{command: /srv/program && /srv/shop/tool && touch /run/ran, creates: /run/ran}",
                "{group: readers}",
                "{file: /srv/program, group: readers, mode: '0750'}, {file: /srv/symbolic, group: readers, mode: o-rwx}",
                "{file: /srv/shop/tool, mode: '0700', notify: restart systemd-journald}",
                "{file: /srv/seed, content: word}",
                "{command: cat /srv/seed /srv/shop/seed >/home/ann/read, as: ann, creates: /home/ann/read}",
                "{file: [/srv/seed, /srv/shop/seed], mode: '0600'}",
                "{file: /srv/settings, content: word}, {service: reader, running: yes}",
                "{group: later}, {file: /srv/settings, owner: ann, group: later, mode: '0640'}");

        assertThat(nodes.shell(HOST, "cd /srv; stat -c %a program symbolic shop/tool seed shop/seed settings | xargs"))
                .isEqualTo("750 750 700 600 600 640");
    }

    @Test
    void strangerNeverReadsAnUnpackedFileThatEndsUpPrivate() {
        nodes.shell(
                HOST,
                "cd /tmp; for name in open 'a[1]' b c; do echo word >$name; done; tar -cf /run/a.tar open 'a[1]' b c");

        String output = apply(
                0,
                "{archive: /srv/shop, url: 'file:///run/a.tar'}",
                "{command: 'runuser -u nobody -- grep -rsl word /srv >/run/seen; :', creates: /run/seen}",
                "{user: shop}",
                "{file: '/srv/shop/a[1]', mode: '0600'}",
                "{file: /srv/shop/b, mode: '0640', group: shop}",
                "{file: /srv/shop/c, mode: '0600', notify: restart systemd-journald}");

        assertThat(nodes.shell(HOST, "cat /run/seen; stat -c %a /srv/shop/*"))
                .isEqualTo("/srv/shop/open\n600\n640\n600\n644");
        assertThat(output).contains("restart systemd-journald");
    }

    private void picky() {
        nodes.shell(HOST, """
                printf '[Service]\\nExecStartPre=/bin/sh -c "! grep bad /etc/fstab"\\nExecStart=/bin/sleep infinity\\n' \
                >/etc/systemd/system/picky.service; systemctl start picky
                """);
    }

    @Test
    void mountsKeepTheirLinesIfAServiceRejectsAnEditOfTheTable() {
        picky();
        apply(0, MOUNT.formatted("old"));

        String output = apply(1, REJECTED, MOUNT.formatted("new"), "{mount: /mnt/old, absent: yes}");

        assertThat(nodes.shell(HOST, "grep -o '/mnt/[a-z]*' /proc/self/mounts; grep -o '/mnt/[a-z]*\\|bad' /etc/fstab"))
                .as(output)
                .isEqualTo("/mnt/new\n/mnt/new");
        assertThat(nodes.shell(HOST, "systemctl is-active picky")).isEqualTo("active");
        assertThat(apply(0, MOUNT.formatted("new"))).contains("nothing to do");
    }

    @Test
    void prunedMountLeavesNoLineIfAServiceRejectsAnEarlierEdit() {
        picky();
        site.file("modules/later/module.yaml", "resources: [" + MOUNT.formatted("old") + "]");
        apply(0);
        site.file("modules/later/module.yaml", "resources: []");

        String output = apply(1, REJECTED);

        assertThat(nodes.shell(HOST, "grep -c /mnt/old /etc/fstab || :"))
                .as(output)
                .isEqualTo(nodes.shell(HOST, "grep -c /mnt/old /proc/self/mounts || :"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void fileThatANewArchiveHasBroughtIsNotDeleted(boolean brought) {
        nodes.shell(HOST, "cd /etc; tar -cf /run/1.tar group; tar -cf /run/2.tar passwd " + (brought ? "hosts" : ""));
        String archive = "{archive: /srv/shop, url: 'file:///run/%d.tar'}";
        apply(0, archive.formatted(1), "{file: /srv/shop/hosts, content: one}");
        apply(0, archive.formatted(2), "{file: /srv/shop/hosts, content: two}");

        apply(0, archive.formatted(2));

        assertThat(nodes.shell(HOST, "ls /srv/shop").contains("hosts")).isEqualTo(brought);
    }

    /** The repository gets the package {@code shop}, which provides {@code store}, and the package {@code till}. */
    private void repository() {
        nodes.shell(HOST, """
                mkdir /srv/debs; cd /srv/debs; rm -f /etc/apt/sources.list /etc/apt/sources.list.d/*
                for name in shop till; do
                  mkdir -p $name/DEBIAN
                  printf 'Package: %s\\nVersion: 1\\nArchitecture: all\\nMaintainer: Bob\\nDescription: a test\\n' $name >$name/DEBIAN/control
                  [ $name = till ] || echo 'Provides: store' >>$name/DEBIAN/control
                  dpkg-deb --build $name >/dev/null
                  dpkg-deb -f $name.deb; printf 'Filename: ./%s.deb\\nSize: %s\\nSHA256: %.64s\\n\\n' $name $(wc -c <$name.deb) "$(sha256sum $name.deb)"
                done >Packages
                echo 'deb [trusted=yes] file:/srv/debs ./' >/etc/apt/sources.list; apt-get -qq update 2>&1
                """);
    }

    private boolean hasShop() {
        return nodes.shell(HOST, "dpkg -s shop 2>&1 || :").contains("ok installed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"store", "shop"})
    void packageThatCameByAVirtualNameIsPruned(String lastName) {
        repository();
        apply(0, "{package: store}");
        assertThat(apply(0, "{package: " + lastName + "}")).contains("nothing to do");

        String output = apply(0);

        assertThat(hasShop()).as(output).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"store", "shop"})
    void providerThatWasThereBeforeStays(String lastName) {
        repository();
        nodes.shell(HOST, "dpkg -i /srv/debs/shop.deb");
        apply(0, "{package: [store, till]}");
        apply(0, "{package: " + lastName + "}");

        String output = apply(0);

        assertThat(hasShop()).as(output).isTrue();
    }

    @Test
    void providerThatAnOlderSuilMayHaveInstalledStaysWithThatReason() {
        repository();
        apply(0, "{package: store}");
        nodes.shell(HOST, "sed -i -E 's/, ?\"(found|left)\": ?\"[^\"]*\"//g' /var/lib/suil/state.json");
        apply(0, "{package: shop}");

        assertThat(apply(0)).contains("package shop (stays: the state on the host does not say who created it)");
        assertThat(hasShop()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"exit 2", "kill -9 $PPID", "POWER"})
    void archiveWhoseFirstUnpackingWasInterruptedIsPruned(String end) {
        String archive = "{archive: /srv/shop, url: 'file:///srv/shop.tar'}";
        nodes.shell(HOST, """
                tar -C /etc -cf /srv/shop.tar hosts group
                printf '#!/bin/sh\\n/bin/tar "$@"; case "$*" in *-x*) rm $0; sync; %s ;; esac\\n' >/usr/local/bin/tar; chmod +x /usr/local/bin/tar
                """.formatted(end.replace("POWER", "touch /srv/held; sleep infinity")));
        CompletableFuture<String> first = CompletableFuture.supplyAsync(() -> apply(1, archive));
        if (end.equals("POWER")) {
            RealNodes.await("the unpacking", () -> nodes.shell(HOST, "ls /srv").contains("held"));
            nodes.script("kill", HOST);
            nodes.script("start", HOST);
        }
        String output = first.join() + apply(0, archive);

        output += apply(0);

        assertThat(nodes.shell(HOST, "ls -A /srv/shop 2>/dev/null || :"))
                .as(output)
                .isEmpty();
    }
}
