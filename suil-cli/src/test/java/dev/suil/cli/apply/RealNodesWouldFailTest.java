package dev.suil.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Missing prerequisites are detected early. A dry run reports all mistakes, and an apply changes nothing. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(Tier.SUBJECT)
@Tag(Subject.APPLY)
@Needs(hosts = "web-01")
final class RealNodesWouldFailTest {

    private static final String HOST = "web-01.example.com";

    private static final String MISTAKES = """
            resources:
              - file: /etc/fine
                content: fine
              - file: /no/such/f
                content: x
              - file: /etc/owned
                content: x
                owner: nosuchuser
              - directory: /srv/grouped
                group: nosuchgroup
              - user: ann
                groups: [nosuchgroup]
              - user: bob
                uid: 1
              - group: new
                gid: 1
              - package: curl
                version: "99"
              - service: nosuch
                running: yes
              - mount: /srv/data
                device: /dev/nosuchdevice
                type: ext4
                mounted: yes
              - sysctl: vm.nosuch
                value: 1
              - git: /srv/tree
                repository: /srv/origin
                version: two
              - command: [/usr/bin/nosuch, --all]
                creates: /srv/made
              - link: /no/such/l
                target: /etc/hosts
              - file: /etc/other
                absent: no
            """;

    /** Each of these resources would fail without the ones declared before it. */
    private static final String RIGHT = """
            resources:
              - group: [staff2, web2]
              - group: app2
                gid: 4711
              - user: ann2
                groups: [staff2]
                uid: 4711
              - directory: /srv/app2/deep
                owner: ann2
                group: web2
              - file: /srv/app2/deep/f
                content: x
                owner: ann2
              - file: /home/ann2/.profile
                content: x
                owner: ann2
                group: ann2
              - file: /usr/local/bin/build2
                content: "#!/bin/sh\\ntouch /srv/app2/built\\n"
                mode: "0755"
              - file: /etc/systemd/system/app2.service
                content: "[Service]\\nExecStart=/bin/sleep infinity\\n"
              - service: app2
                running: yes
              - command: [build2]
                chdir: /srv/app2
                creates: /srv/app2/built
            """;

    private final RealNodes nodes = RealNodes.of(HOST);
    private final ExampleSite site;

    RealNodesWouldFailTest(@TempDir Path scratch) {
        nodes.reset(HOST);
        site = ExampleSite.in(scratch, nodes.host(HOST))
                .file("data/common.yaml", "# every layer is where it is by default\n")
                .file("data/roles/shop.yaml", "modules: [app]\n")
                .node(nodes.host(HOST), "shop", "deploy");
        nodes.shell(HOST, """
                set -e
                command -v git >/dev/null || apt-get -q -y install git
                export GIT_AUTHOR_NAME=a GIT_AUTHOR_EMAIL=a GIT_COMMITTER_NAME=a GIT_COMMITTER_EMAIL=a
                git init -q /srv/origin
                cd /srv/origin
                echo 1 >f; git add f; git commit -q -m 1; git tag one
                echo 2 >f; git commit -q -a -m 2; git tag two
                git clone -q /srv/origin /srv/tree
                cd /srv/tree; git checkout -q one; echo mine >f
                """);
    }

    @Test
    void oneDryRunNamesEveryMistakeWithItsLocationAndShowsTheRest() {
        site.file("modules/app/module.yaml", MISTAKES);

        SuilCommand.Result dry = site.suil().run("apply", "--dry-run", "--role", "shop");

        assertThat(dry.exit()).as(dry.all()).isEqualTo(1);
        assertThat(dry.out()).contains("file /etc/fine", "file /etc/other");
        for (String mistake : List.of(
                "file /no/such/f would fail: the directory /no/such does not exist",
                "file /etc/owned would fail: the user 'nosuchuser' does not exist",
                "directory /srv/grouped would fail: the group 'nosuchgroup' does not exist",
                "user ann would fail: the group 'nosuchgroup' does not exist",
                "user bob would fail: the uid 1 belongs to another user",
                "group new would fail: the gid 1 belongs to another group",
                "package curl would fail: no package index has version 99 of curl",
                "service nosuch.service would fail: the unit nosuch.service does not exist",
                "mount /srv/data would fail: /dev/nosuchdevice does not exist",
                "sysctl vm.nosuch would fail: the kernel has no setting vm.nosuch",
                "git /srv/tree would fail: files in /srv/tree were changed by hand",
                "command /usr/bin/nosuch --all would fail: /usr/bin/nosuch does not exist",
                "link /no/such/l would fail: the directory /no/such does not exist")) {
            assertThat(dry.all()).containsPattern("modules/app/module.yaml:\\d+:\\d+: \\Q" + mistake);
        }
    }

    @Test
    void anApplyChangesNothingAndSaysWhy() {
        site.file("modules/app/module.yaml", MISTAKES);

        SuilCommand.Result apply = site.suil().run(ExampleSite.applyArguments("--role", "shop"));

        assertThat(apply.exit()).isEqualTo(1);
        assertThat(apply.all()).contains("13 resources would fail, so nothing was changed");
        assertThat(nodes.shell(HOST, "ls -d /etc/fine /etc/other 2>/dev/null || echo none"))
                .isEqualTo("none");
        assertThat(site.lastRecord(HOST)).contains("the directory /no/such does not exist");
    }

    @Test
    void anEarlierDeclarationIsNotAMistake() {
        site.file("modules/app/module.yaml", RIGHT);

        assertThat(site.suil().run("apply", "--dry-run", "--role", "shop").all())
                .contains("would change")
                .doesNotContain("would fail");
        assertThat(site.apply("--role", "shop").all()).contains("changed");
        assertThat(site.apply("--role", "shop").all()).contains("nothing to do");
    }
}
