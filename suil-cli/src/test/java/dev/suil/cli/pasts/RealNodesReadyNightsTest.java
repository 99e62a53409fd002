package dev.suil.cli.pasts;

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
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the apply proves about a backup, and what the nights after it keep. */
@Tag(Tier.SUBJECT)
@Tag(Subject.PASTS)
@Needs(
        hosts = {"web-01", "web-03@trixie"},
        packages = "restic")
final class RealNodesReadyNightsTest {

    private static final String BOOKWORM = "web-01.example.com";
    private static final String TRIXIE = "web-03.example.com";

    @TempDir
    private Path scratch;

    private final RealNodes nodes = RealNodes.of(BOOKWORM, TRIXIE);
    private String host;
    private ExampleSite site;

    @ParameterizedTest
    @ValueSource(strings = {BOOKWORM, TRIXIE})
    void applyTriesOnlyNewDumpsAfterAllModulesAndOnlyTheirStart(String name) {
        start(name);
        // These programs stand in for the databases of two ready modules.
        site.file("modules/own/module.yaml", "resources: [{file: /root/database, content: rows}]\n");
        shell("useradd postgres");
        program("/usr/local/sbin/mariadb-dump-local", "echo tried >>/root/tries; cat ~/database");
        String client = "/usr/local/bin/with-postgresql";
        String one = "dumps: {mariadb: /usr/local/sbin/mariadb-dump-local --all-databases --single-transaction"
                + " --routines --events --flush-privileges, other: seq 3}";
        String both = one.replace(
                "other: seq 3", "postgresql: runuser -u postgres -- " + client + " pg_dumpall --clean --if-exists");

        program(client, "yes");
        assertThat(applied(both)).doesNotContain("warning");
        assertThat(shell("rm /root/tries; pgrep -x yes || :")).isEmpty();

        applied(one);
        program(client, "tail -f /dev/null");
        assertThat(applied(both)).contains("restic.dumps.postgresql printed nothing in 15 seconds");
        assertThat(applied(one)).doesNotContain("restic.dumps.postgresql");
        program(client, "seq 3 >/tmp/file");
        assertThat(applied(both)).contains("restic.dumps.postgresql printed nothing, and");
        assertThat(shell("pgrep -x tail; ls /root")).isEqualTo("database");

        applied(one);
        program(client, "echo header; echo access denied >&2; exit 1");
        for (int again = 0; again < 2; again++) {
            assertThat(refused(both)).contains("restic.dumps.postgresql ends with status 1: access denied");
        }
        assertThat(shell("systemctl start restic-backup && restic-backup dump latest /var/backups/restic/other"))
                .isEqualTo("1\n2\n3");

        // A host that replaces this one needs the script for its restore.
        shell("rm -r /usr/local/sbin/restic-backup /var/cache/restic");
        program("/usr/local/sbin/mariadb-dump-local", "cat /srv/lost");
        assertThat(applied(one)).contains("its data may need a restore");
    }

    @Test
    void dumpWithAFailureInItsPipeFailsTheBackup() {
        start(BOOKWORM);
        assertThat(applied("dumps: {shop: 'echo header; false | cat'}")).contains("restic.dumps.shop has not worked");

        assertThat(shell("! restic-backup")).contains("the backup is not complete: shop");
        assertThat(site.apply("--all").all()).contains("restic.dumps.shop has not worked");
    }

    @ParameterizedTest
    @ValueSource(strings = {BOOKWORM, TRIXIE})
    void incompleteSnapshotNeverTakesThePlaceOfACompleteOne(String name) {
        start(name);
        shell("echo rows >/root/database");
        applied("keep: !replace {daily: 1, monthly: 2}, dumps: {shop: cat /root/database},"
                + " environment: {RESTIC_CACHE_DIR: /srv/cache}, settings: {tag: nightly}");

        night("2020-10-30", "", true);
        night("2020-10-31", "mv /root/database /root/away", false);
        night("2020-11-01", "mv /root/away /root/database", true);
        assertThat(snapshots()).containsExactly("2020-10-30", "2020-10-31 incomplete", "2020-11-01");

        night("2020-12-01", "", true);
        assertThat(snapshots()).containsExactly("2020-11-01", "2020-12-01");

        // Root cannot read the start of a process's memory.
        night(
                "2020-12-02",
                "touch /opt/bad; systemd-run -q -u held tail -f /dev/null;"
                        + " mount --bind /proc/$(systemctl show -P MainPID held)/mem /opt/bad",
                false);
        night("2021-01-01", "umount /opt/bad", true);
        assertThat(snapshots()).containsExactly("2020-12-01", "2020-12-02 incomplete", "2021-01-01");
    }

    @ParameterizedTest
    @ValueSource(strings = {BOOKWORM, TRIXIE})
    void vanishedFileIsNoFailureButAnExcludedDumpIs(String name) {
        start(name);
        applied("keep: !replace {last: 1}, dumps: {shop: seq 3}");
        // The first file takes long enough to read, so restic has listed the others when they go.
        assertThat(shell("""
                        restic-backup >/dev/null
                        truncate -s 2G /opt/a1 /opt/a2 /opt/a3 /opt/a4; touch /opt/z
                        { until ls -l /proc/[0-9]*/fd 2>/dev/null | grep -q /opt/a3; do :; done; rm /opt/z; truncate -s 0 /opt/a*; } &
                        restic-backup 2>&1""")).contains(name.equals(BOOKWORM) ? "/opt/z: no such file" : "saved");
        assertThat(snapshots()).singleElement().asString().doesNotContain("incomplete");

        applied("keep: !replace {last: 1}, dumps: {shop: seq 3}, exclude: [shop, /var]");
        assertThat(shell("restic-backup >/dev/null && restic-backup dump latest /var/backups/restic/shop"))
                .isEqualTo("1\n2\n3");

        applied("keep: !replace {last: 1}, dumps: {shop: seq 9999}, settings: {exclude-larger-than: 1K}");
        assertThat(shell("! restic-backup")).contains("the backup is not complete: shop (excluded)");
        assertThat(snapshots()).hasSize(2).last().asString().endsWith("incomplete");
    }

    @ParameterizedTest
    @ValueSource(strings = {BOOKWORM, TRIXIE})
    void noSnapshotGoesWithoutAReview(String name) {
        start(name);
        shell("""
                set -e
                apt-get -qy install restic
                export RESTIC_REPOSITORY=/var/backup RESTIC_PASSWORD=test
                restic init
                for day in 1 2 3; do restic backup --host %s --time "2020-01-0$day 12:00:00" /opt; done""".formatted(host));
        assertThat(refused("keep: !replace {daily: 2}")).contains("restic.keep would remove 1 of them");
        assertThat(applied("")).doesNotContain("removes snapshots");
        assertThat(applied("keep: !replace {daily: 3}")).doesNotContain("removes snapshots");

        assertThat(refused("keep: !replace {daily: 2}"))
                .contains("the next backup removes snapshots", "--out plan.json");
        site.suil().run("apply", "--all", "--dry-run", "--out", "plan.json");
        site.apply("--plan", "plan.json");
        shell("systemctl start restic-backup");
        assertThat(snapshots()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {BOOKWORM, TRIXIE})
    void applyNamesAMissingPathAndARepositoryThatItCannotWrite(String name) {
        start(name);
        assertThat(applied("")).doesNotContain("no backup is complete");
        shell("rmdir /opt");
        assertThat(applied("")).contains("/opt", "no backup is complete until");

        shell("mount --bind -o ro /var/backup /var/backup");
        assertThat(refused("environment: {AWS_ACCESS_KEY_ID: other}"))
                .contains("restic cannot write to the repository");
    }

    private void start(String name) {
        host = name;
        nodes.reset(host);
        site = ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, nodes.host(host))
                .file("modules.yaml", "modules: {restic: {builtin: true}}\n")
                .file("modules/own/module.yaml", "resources: []\n")
                .node(nodes.host(host), "server", "deploy");
    }

    private void program(String path, String script) {
        shell("printf '#!/bin/sh\\n%%s\\n' '%s' >%s && chmod 755 %<s".formatted(script, path));
    }

    private ExampleSite with(String keys) {
        return site.file("data/roles/server.yaml", """
                modules: [restic, own]
                restic: {repository: /var/backup, password: test, paths: !replace [/opt], %s}
                """.formatted(keys));
    }

    private String applied(String keys) {
        return with(keys).apply("--all").all();
    }

    private String refused(String keys) {
        SuilCommand.Result result = with(keys).suil().run(ExampleSite.applyArguments("--all"));
        assertThat(result.exit()).as(result.all()).isEqualTo(1);
        return result.all();
    }

    /** Runs the backup with a restic that gives its snapshot this day. */
    private void night(String day, String before, boolean succeeds) {
        shell("""
                %s
                cat >/usr/local/bin/restic <<'END'
                #!/bin/sh
                [ "$1" != backup ] || set -- "$@" --time '%s 02:30:00'
                exec /usr/bin/restic "$@"
                END
                chmod 755 /usr/local/bin/restic
                %s restic-backup""".formatted(before, day, succeeds ? "" : "!"));
    }

    /** The day of each snapshot, and whether it is incomplete. */
    private List<String> snapshots() {
        return List.of(shell("restic-backup snapshots --json").split("(?=\\{\"time\":)", -1)).stream()
                .filter(text -> text.startsWith("{"))
                .map(text -> text.substring(9, 19) + (text.contains("\"incomplete\"") ? " incomplete" : ""))
                .sorted()
                .toList();
    }

    private String shell(String script) {
        return nodes.shell(host, script);
    }
}
