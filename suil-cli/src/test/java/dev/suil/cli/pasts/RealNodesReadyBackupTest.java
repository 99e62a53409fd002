package dev.suil.cli.pasts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests backups of paths with links, and changes of the password and of the repository. */
@Tag(Tier.SUBJECT)
@Tag(Subject.PASTS)
@Needs(
        hosts = {"web-01", "web-03@trixie"},
        packages = "restic rclone@bookworm strace@bookworm")
final class RealNodesReadyBackupTest {

    private static final String ROLE = "data/roles/server.yaml";
    private static final String EMPTY = "restic starts an empty repository";

    @ParameterizedTest
    @ValueSource(strings = {"web-01.example.com", "web-03.example.com"})
    void backupHasTheDataBehindLinksOrFails(String host, @TempDir Path scratch) {
        RealNodes nodes = RealNodes.of(host);
        nodes.reset(host);
        nodes.shell(host, """
                set -e
                mkdir -p '/data/w [1]/cache' /data/app/uploads /data/app/other /data/slash /srv/all
                cd /data
                for file in 'w [1]/page' 'w [1]/cache/old' app/uploads/photo app/other/no slash/note one; do
                  echo data >"$file"
                done
                ln -s '/data/w [1]' /var/current && ln -s current /var/site
                ln -s /data/app /srv/all/app && ln -s /data/slash /var/slash && ln -s /data/one /var/one""");
        ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, nodes.host(host))
                .file("modules.yaml", "modules: {restic: {builtin: true}}\n")
                .file("data/roles/server.yaml", """
                        modules: [restic]
                        restic:
                          repository: /var/site/backups
                          password: only for this test
                          paths: !replace [/var/site, /srv/all, /srv/all/app/uploads, /var/slash/, /var/one]
                          exclude: [/var/site/cache]
                        """)
                .node(nodes.host(host), "server", "deploy")
                .apply("--all");

        nodes.shell(host, "restic-backup && restic-backup restore latest --target /back");

        assertThat(nodes.shell(host, "cd /back; find data -type f").lines())
                .containsExactlyInAnyOrder("data/w [1]/page", "data/app/uploads/photo", "data/slash/note", "data/one");
        assertThat(nodes.shell(host, "readlink /back/var/site")).isEqualTo("current");

        assertThat(nodes.shell(host, "rm /data/one; ! restic-backup")).contains("the backup is not complete: /var/one");
        assertThat(nodes.shell(host, "restic-backup snapshots")).contains("2 snapshots");
    }

    @ParameterizedTest
    @ValueSource(strings = {"web-01.example.com", "web-03.example.com"})
    void backupsSurviveNewPasswordsAndAnEmptyRepositoryIsAnnounced(String host, @TempDir Path scratch)
            throws IOException {
        RealNodes nodes = RealNodes.of(host);
        nodes.reset(host);
        String role = "{modules: [restic, own], restic: {repository: '/srv/{node}', paths: !replace [/opt], %s}}\n";
        ExampleSite site = ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, nodes.host(host))
                .file("modules.yaml", "modules: {restic: {builtin: true}}\n")
                .file("modules/own/module.yaml", "resources: []\n")
                .file(ROLE, role.formatted("password: first"))
                .node(nodes.host(host), "server", "deploy");
        assertThat(site.apply("--all").all()).doesNotContain(EMPTY);
        nodes.shell(host, "restic-backup");
        String opens = "RESTIC_PASSWORD=%s restic -r /srv/" + host + " snapshots || true";

        site.file(ROLE, role.formatted("password: typo"));
        assertThat(failedApply(site)).contains("restic.password does not open the repository");
        site.file(ROLE, role.formatted("password: typo, old_passwords: [other]"));
        assertThat(failedApply(site)).contains("nor one of restic.old_passwords");

        // The host undoes this apply, but its backups must go on.
        site.file(ROLE, role.formatted("password: \" it's $2 \", old_passwords: [never, first]"))
                .file("modules/own/module.yaml", "resources: [{file: /etc/nologin, content: closed}]\n");
        assertThat(failedApply(site)).contains("the host undid them");
        assertThat(nodes.shell(host, "restic-backup snapshots")).contains("1 snapshots");
        assertThat(nodes.shell(host, opens.formatted("first"))).contains("wrong password");

        // An interrupted change has left both keys.
        nodes.shell(host, "echo third | restic-backup key add");
        String ageKey = site.suil().run("keygen").out();
        site.file("data/recipients.txt", ageKey.replaceAll("(?s).*?(age1\\w+).*", "$1\n"))
                .file(".env", "SUIL_AGE_KEY=" + ageKey.replaceAll("(?s).*(AGE-SECRET-KEY-\\w+).*", "$1\n"));
        String old = site.suil().run("encrypt", " it's $2 ").out().strip();
        site.file(ROLE, role.formatted("password: third, old_passwords: [third, " + old + " ]"))
                .file("modules/own/module.yaml", "resources: []\n");
        assertThat(site.apply("--all").all()).doesNotContain(EMPTY, "$2");
        assertThat(nodes.shell(host, "restic-backup list keys -q").lines()).hasSize(1);
        assertThat(nodes.shell(host, opens.formatted("third"))).contains("1 snapshots");
        site.apply("--all", "--detailed-exit-code");

        assertThat(plan(site, "--set", "restic.repository=/srv/other"))
                .containsSubsequence(EMPTY, "restic.repository has changed", "/etc/restic/environment");
        Path folder = site.folder().resolve("data/nodes");
        Files.move(folder.resolve(host + ".yaml"), folder.resolve("shop.yaml"));
        assertThat(plan(site)).containsSubsequence(EMPTY, "the node was named " + host, "/etc/restic/environment");
        nodes.shell(host, "mv /srv/" + host + " /srv/shop");
        assertThat(plan(site)).contains("/etc/restic/environment").doesNotContain(EMPTY);

        String secret = site.suil().run("encrypt", "/srv/{node}").out().strip();
        site.file(ROLE, role.replace("'/srv/{node}'", secret + " ").formatted("password: third"));
        assertThat(plan(site)).contains(EMPTY, "may contain {node}");
        site.apply("--all");
        assertThat(plan(site, "--set", "restic.schedule=03:00"))
                .contains("03:00")
                .doesNotContain(EMPTY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"web-01.example.com", "web-03.example.com"})
    void redisIsBackedUpWithAndWithoutAPassword(String host, @TempDir Path scratch) {
        RealNodes nodes = RealNodes.of(host);
        nodes.reset(host);
        ExampleSite site = ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, nodes.host(host))
                .file("modules.yaml", "modules: {restic: {builtin: true}, redis: {builtin: true}}\n")
                .node(nodes.host(host), "server", "deploy");
        for (String password : List.of("", "open-sesame")) {
            site.file(ROLE, """
                    modules: [redis, restic]
                    redis: {%s}
                    restic: {repository: /srv/backup, password: only for this test, paths: !replace [/opt]}
                    """.formatted(password.isEmpty() ? "" : "password: " + password))
                    .apply("--all");

            assertThat(nodes.shell(host, """
                    set -e
                    redis-cli %s set key 'kept %s' >/dev/null 2>&1
                    systemctl start restic-backup || { journalctl -u restic-backup; exit 1; }
                    restic-backup dump latest /var/backups/restic/redis >/tmp/dump.rdb
                    redis-check-rdb /tmp/dump.rdb
                    grep -ac 'kept %<s' /tmp/dump.rdb""".formatted(password.isEmpty() ? "" : "-a " + password, password)))
                    .contains("1 keys read")
                    .endsWith("1");
        }
    }

    @Test
    void noArgumentHasTheLoginOfTheRepositoryOrOfADump(@TempDir Path scratch) {
        String host = "web-01.example.com";
        RealNodes nodes = RealNodes.of(host);
        nodes.reset(host);
        nodes.shell(host, """
                set -e
                apt-get install -qy --no-install-recommends rclone strace
                systemd-run --unit rest --service-type notify -p NotifyAccess=all -E RCLONE_USER=bk -E RCLONE_PASS=Rest-Login \\
                  sh -c 'rclone serve restic /var/rest --addr 127.0.0.1:8000 &
                    until ss -Hltn sport = 8000 | grep -q .; do :; done; systemd-notify --ready; wait'""");
        ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, nodes.host(host))
                .file("modules.yaml", "modules: {restic: {builtin: true}}\n")
                .file(ROLE, """
                        modules: [restic]
                        restic:
                          repository: rest:http://bk:Rest-Login@127.0.0.1:8000/b/
                          password: only for this test
                          paths: !replace [/opt]
                          dumps: {own: PGPASSWORD=Dump-Login seq 3 | tac}
                        """)
                .node(nodes.host(host), "server", "deploy")
                .apply("--all");

        assertThat(nodes.shell(host, "strace -fqq -s 9999 -e trace=execve -e signal=none restic-backup"))
                .contains("[\"restic\", \"backup\"", "[\"tac\"]")
                .doesNotContain("Rest-Login", "Dump-Login");
        assertThat(nodes.shell(host, "restic-backup snapshots --json")).doesNotContain("Rest-Login");
        assertThat(nodes.shell(host, "restic-backup dump latest /var/backups/restic/own"))
                .isEqualTo("3\n2\n1");
    }

    private static String failedApply(ExampleSite site) {
        SuilCommand.Result result = site.suil().run(ExampleSite.applyArguments("--all"));
        assertThat(result.exit()).as(result.all()).isEqualTo(1);
        return result.all();
    }

    private static String plan(ExampleSite site, String... more) {
        return site.suil()
                .run(Stream.concat(Stream.of("apply", "--all", "--dry-run"), Stream.of(more))
                        .toArray(String[]::new))
                .all();
    }
}
