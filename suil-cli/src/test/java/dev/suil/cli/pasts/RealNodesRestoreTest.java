package dev.suil.cli.pasts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.documents.FollowedPage;
import dev.suil.cli.releases.BuiltSuil;
import dev.suil.cli.testing.Debs;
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
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code restic-restore}: a Debian 13 host takes the place of a lost one with Debian 12. */
@Tag(Tier.SUBJECT)
@Tag(Subject.PASTS)
@Needs(
        hosts = {"web-01", "web-02", "web-03@trixie"},
        packages = {Debs.READY, "acl locales sqlite3"})
final class RealNodesRestoreTest {

    private static final String OLD = "web-01.example.com";
    private static final String VAULT = "web-02.example.com";
    private static final String NEW = "web-03.example.com";
    private static final String NODE = "data/nodes/store-01.example.com.yaml";
    private static final String ROLE = "data/roles/store.yaml";
    private static final String OWN = "modules/own/module.yaml";
    private static final String ENDED_KEY =
            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGrYvGmFTzXbYcQb8x6L2J8m6mZ2bEo5h0Lq3b2m5l0C";
    private static final String RESOURCES = """
            resources:
              - package: [acl, sudo]
              - user: ann
              - {user: shop, system: yes}
              - {line: /home/ann/.bashrc, text: alias l=ls}
              - {directory: /srv/shop, owner: shop}
              - {directory: /srv/site}
              - {file: /srv/site/index.html, content: "%s\\n"}
              - {file: /srv/seed, content: "first\\n", force: no}
              - {line: /srv/site/.htpasswd, text: "ann:x", create: yes}
              - file: /etc/systemd/system/shop.service
                content: |
                  [Service]
                  User=shop
                  ExecStart=sh -c 'exec tail -f /dev/null >>/srv/shop/log'
              - {service: shop, running: yes}
            """;
    private static final String ENDED = """
              - {authorized_key: ann, key: %s}
              - {line: /srv/site/.htpasswd, text: "bob:x"}
              - {file: /srv/site/tokens, content: "bob\\n"}
            """.formatted(ENDED_KEY);

    private final RealNodes nodes = RealNodes.of(OLD, VAULT, NEW);

    @TempDir
    private Path scratch;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lostHostComesBackByTheCookbook(boolean fromRelease) throws IOException {
        ExampleSite site = oldHost(fromRelease);
        String content = run(OLD, "content.sh");
        nodes.shell(OLD, "systemctl start restic-backup");
        String lost = nodes.shell(OLD, "restic-backup list snapshots -q").substring(0, 8);
        if (fromRelease) {
            String servers = "systemctl show -P MainPID postgresql@15-main mariadb redis-server";
            String before = nodes.shell(OLD, servers);
            // The new rule of keep asks no repository.
            nodes.shell(VAULT, "systemctl stop ssh");
            assertThat(site.suil().run("apply", "--all", "--dry-run").all()).doesNotContain("removes snapshots");
            nodes.shell(VAULT, "systemctl start ssh");
            String plan = scratch.resolve("plan.json").toString();
            site.suil().run("apply", "--all", "--dry-run", "--out", plan);
            site.apply("--plan", plan);
            assertThat(nodes.shell(OLD, servers)).isEqualTo(before);
        }
        nodes.reset(OLD);
        nodes.shell(NEW, "useradd -m first && useradd -m second && useradd -r third && rm /root/.ssh/authorized_keys");
        site.file(OWN, RESOURCES.formatted("new"))
                .file(ROLE, Files.readString(site.folder().resolve(ROLE)).replace("192.0.2.11", "192.0.2.12"))
                .file(NODE, node(NEW))
                .apply("--all");

        String refused = nodes.shell(NEW, "! restic-restore --confirm");
        assertThat(refused).contains("lacks the locales of the dump: en_US.UTF-8", "Nothing was restored");
        assertThat(nodes.shell(NEW, "cat /srv/seed")).isEqualTo("first");
        nodes.shell(NEW, refused.replaceAll("(?s).*To add them, run\n([^\n]*).*", "$1"));

        String shown = nodes.shell(NEW, "restic-restore");
        assertThat(shown.lines().map(String::strip))
                .contains("/etc", "/srv/site/index.html", "/srv/site/.htpasswd", "/home/ann/.ssh/authorized_keys")
                .contains("/srv/postgresql", "/root/.rhosts", "shop.service", "user bob: 6 files and folders")
                .containsSubsequence("Files of this host that are replaced:", "/srv/seed");
        assertThat(nodes.shell(NEW, "cat /srv/seed; ls /home /var/backups/restic || :"))
                .contains("first", "No such file")
                .doesNotContain("bob");

        for (String step : List.of("owners", "files", "mariadb", "template1", "postgres", "redis")) {
            run(NEW, "kill.sh " + step);
        }
        assertThat(nodes.shell(NEW, "! restic-backup")).contains("restic-restore is unfinished");
        SuilCommand.Result early = site.suil().run("apply", "--all", "--confirm");
        assertThat(early.exit()).as(early.all()).isEqualTo(1);
        assertThat(early.all()).contains("half of their data");
        assertThat(nodes.shell(NEW, "! systemctl is-active shop")).isEqualTo("inactive");
        String plan = scratch.resolve("repair.json").toString();
        assertThat(site.suil().run("apply", "--all", "--dry-run", "--out", plan).all())
                .contains("half of their data");
        assertThat(site.suil().run("apply", "--plan", plan, "--confirm").exit()).isZero();
        assertThat(site.suil().run("apply", "--all", "--dry-run").all()).contains("no restore is unfinished");
        site.file(NODE, node(OLD));
        FollowedPage.of(Path.of("../docs/cookbook.md"))
                .with(Map.of("192.0.2.22", address(OLD), "192.0.2.23", address(NEW)))
                .section("Restore onto a new host")
                .follow(site.suil(), true);

        assertThat(run(NEW, "content.sh")).isEqualTo(content).contains("5000|", "user:ann:r-x");
        assertThat(nodes.shell(NEW, """
                        set -e; cd /
                        cat /srv/site/index.html /srv/site/.htpasswd /srv/shop/log
                        find /home/ann /home/bob /root -name authorized_keys -o -name .rhosts
                        stat -c '%U %a' /home/bob/program
                        getfacl -pn /srv/shop/uploads | grep -c '^user:[0-9]'
                        mariadb -ugone -pgone -e 'DO 0' 2>/dev/null && echo open
                        mariadb -Ne 'SELECT @@max_allowed_packet'
                        runuser -u shop -- touch /srv/shop/uploads/next
                        PGPASSWORD=pg psql -h 127.0.0.1 -U shop shop -qtAc "INSERT INTO orders (item) VALUES ('') RETURNING id"
                        mariadb -ublog -pmaria blog -Ne "INSERT INTO posts VALUES (3, ''); SELECT max(id) FROM audit"
                        readlink /proc/$(systemctl show -P MainPID shop)/fd/1
                        ls -A / /srv | grep restic || :""").lines())
                .containsExactly("new", "ann:x", "old", "root 755", "1", "16777216", "5001", "3", "/srv/shop/log");
        // Only a snapshot with a ledger says which content has left the data.
        assertThat(nodes.shell(NEW, """
                        grep -c '^alias \\(own\\|l\\)=' /home/ann/.bashrc; ls /srv/site | grep -c tokens || :""").lines())
                .containsExactlyElementsOf(fromRelease ? List.of("1", "1") : List.of("2", "0"));
        nodes.shell(NEW, "systemctl restart mariadb && mariadb blog -e 'SHOW EVENTS' && mariadb-check -s mysql");
        assertThat(nodes.shell(NEW, "systemctl start restic-backup && restic-backup snapshots"))
                .contains(lost);
        site.apply("--all", "--detailed-exit-code");
    }

    @Test
    void restoreRefusesWhatItCannotDoAndFollowsOnlyLinksOfRoot() {
        nodes.reset(OLD);
        ExampleSite site = site().file(ROLE, """
                        modules: [restic]
                        restic: {repository: /srv/backup, password: x, paths: !replace [/srv, /home, /etc/opt], dumps: {own: seq 3}}
                        """).file(NODE, node(OLD));
        site.apply("--all");
        assertThat(nodes.shell(OLD, "! restic-restore")).contains("no complete snapshot of store-01.example.com");
        nodes.shell(OLD, """
                set -e
                useradd -m ann; mkdir /srv/big /srv/moved; head -c 9M /dev/urandom >/srv/big/video; echo 1 | tee /srv/moved/a /etc/opt/a
                runuser -u ann -- sh -c 'mkdir ~/own; echo 2 >~/own/b'
                restic-backup
                rm -r /srv/big/video /srv/moved ~ann/own /etc/opt/a; mkdir /var/moved /var/closed; ln -s /var/moved /srv/moved
                runuser -u ann -- ln -s /var/closed ~ann/own
                usermod -u 2222 ann
                mount -t tmpfs -o size=8M none /srv/big""");

        assertThat(nodes.shell(OLD, "! restic-restore --confirm")).contains("/srv/big needs 9.0M and has 8.0M free");
        assertThat(nodes.shell(OLD, "! restic-restore --skip /srv/bgi")).contains("the snapshot has no /srv/bgi");
        assertThat(nodes.shell(OLD, "! restic-restore abcdef01")).contains("has no snapshot abcdef01");
        assertThat(nodes.shell(OLD, "! restic-restore --skip /srv/big --confirm 3>>/home/ann/.profile"))
                .contains("writes to /home/ann/.profile");
        assertThat(nodes.shell(OLD, "restic-restore --skip /srv/big/ --include /etc/opt --confirm"))
                .contains("own: not restored");
        assertThat(nodes.shell(
                        OLD,
                        "cat /var/moved/a /etc/opt/a; ls -A /srv/big /var/closed; stat -c %U:%F ~ann/own/b ~ann/own"))
                .isEqualTo("1\n1\n/srv/big:\n\n/var/closed:\nann:regular file\nann:directory");

        // The files need their room only once.
        nodes.shell(OLD, "mount -o remount,size=10M /srv/big && restic-restore --confirm");
        assertThat(nodes.shell(OLD, "ls -A /srv/big; stat -c %s /srv/big/video"))
                .isEqualTo("video\n9437184");

        nodes.shell(OLD, "rm -r /etc/restic /var/cache/restic");
        site.apply("--all");
        assertThat(nodes.shell(OLD, "restic-backup >/dev/null && ! restic-restore --confirm"))
                .contains("this host made the newest snapshot", "The last one of the host before it is");
    }

    @Test
    void secondRestoreGivesANewAccountItsHomeAndSqliteItsRows() {
        nodes.reset(OLD);
        site().file(ROLE, "{modules: [restic], restic: {repository: /var/backup, password: x}}\n")
                .file(NODE, node(OLD))
                .apply("--all");
        nodes.shell(OLD, """
                set -e
                apt-get -qy install acl sqlite3
                useradd -m bob; setfacl -m u:bob:rx /srv; echo 1 >/srv/text
                mkdir /srv/keys; touch /srv/keys/bob /home/bob/.keys /home/bob/akeys
                echo 'AuthorizedKeysFile .ssh/authorized_keys /srv/keys/%u %h/.keys' >/etc/ssh/sshd_config.d/keys.conf
                sqlite3 /srv/db 'PRAGMA journal_mode = wal; CREATE TABLE users (id); INSERT INTO users VALUES (1), (2)'
                restic-backup
                userdel -r bob; rm /srv/db /srv/keys/bob; echo 2 | tee /srv/text >/srv/text-journal; apt-get -qy remove acl
                sqlite3 /srv/db 'PRAGMA journal_mode = wal' 'CREATE TABLE users (id)' '.shell kill -9 $PPID' || test -s /srv/db-wal""");

        assertThat(nodes.shell(OLD, "! restic-restore --include /etc")).contains("include only what you need");
        assertThat(nodes.shell(OLD, "! restic-restore --confirm")).contains("install the package acl");
        nodes.shell(OLD, "apt-get -qy install acl && restic-restore --confirm");

        assertThat(nodes.shell(
                        OLD, "sqlite3 /srv/db 'SELECT count(*) FROM users'; cat /srv/text*; stat -c %U /home/bob"))
                .isEqualTo("2\n1\n2\nroot");
        assertThat(nodes.shell(OLD, "find /srv/keys /home/bob -type f ! -name '.bash*' ! -name .profile"))
                .isEqualTo("/home/bob/akeys");
        nodes.shell(OLD, "useradd -u 2222 bob && restic-restore --confirm && runuser -u bob -- touch /home/bob/new");
    }

    @Test
    void foldersOfSuilKeepTodaysFilesAndGetThoseOfOthersBack() {
        nodes.reset(OLD);
        nodes.shell(OLD, """
                set -e
                apt-get -qy install git; mkdir /var/code; cd /var/code; git init -q; git config user.email a@b; git config user.name a
                for version in 1 2; do
                  rm -f only-*; mkdir -p lib; echo $version | tee lib/code >only-$version
                  tar -cf /var/code-$version.tar lib only-*; git add -A; git commit -qm $version; git tag v$version
                done""");
        String module = """
                resources:
                  - {archive: /srv/archive, url: "file:///var/code-VERSION.tar", remove_old: yes}
                  - {git: /srv/git, repository: "file:///var/code", version: vVERSION}
                  - {directory: /srv/sync, source: vVERSION, sync: yes}
                """;
        ExampleSite site = site().file(ROLE, "{modules: [restic, own], restic: {repository: /var/backup, password: x}}")
                .file(NODE, node(OLD))
                .file(OWN, module.replace("VERSION", "1"));
        for (String version : List.of("1", "2")) {
            site.file("modules/own/files/v" + version + "/lib/code", version + "\n")
                    .file("modules/own/files/v" + version + "/only-" + version, version + "\n");
        }
        site.apply("--all");
        nodes.shell(
                OLD, "echo up | tee /srv/archive/lib/upload /srv/git/lib/upload /srv/sync/lib/upload; restic-backup");
        nodes.shell(OLD, "rm /srv/*/lib/upload");
        site.file(OWN, module.replace("VERSION", "2")).apply("--all");

        nodes.shell(OLD, "restic-restore --confirm");

        for (String folder : List.of("archive", "git", "sync")) {
            assertThat(nodes.shell(OLD, "cd /srv/" + folder + " && grep -r . -- * | sort")
                            .lines())
                    .as(folder)
                    .containsExactly("lib/code:2", "lib/upload:up", "only-2:2");
        }
        assertThat(nodes.shell(OLD, "cd /srv/git && git describe --tags --dirty && git fsck"))
                .isEqualTo("v2");
        site.apply("--all", "--detailed-exit-code");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restoreSparesTheFilesOfSuilWithAndWithoutTheListInTheSnapshot(boolean hasList) {
        nodes.reset(OLD);
        String module = """
                resources:
                  - {file: ['/srv/managed', '/srv/a "b" \\c'], content: "VERSION\\n"}
                  - {link: /srv/link, target: vVERSION}
                  - {file: /srv/seed, content: "first\\n", force: no}
                  - {line: /srv/edited, text: stays, create: yes}
                  - {line: /srv/users, text: ann, create: yes}
                  - {directory: /srv/sync, source: vVERSION, sync: yes}
                """;
        ExampleSite site = site().file(ROLE, "{modules: [restic, own], restic: {repository: /var/backup, password: x}}")
                .file(NODE, node(OLD))
                .file("modules/own/files/v1/only-1", "1\n")
                .file("modules/own/files/v2/only-2", "2\n")
                .file(OWN, module.replace("VERSION", "1") + """
                          - {line: /srv/users, text: bob}
                          - {file: /srv/tokens, content: "bob\\n"}
                        """);
        SuilCommand.Result applied = (hasList ? BuiltSuil.newSide() : BuiltSuil.of("a7dedb5e3"))
                .run(site.suil(), "apply", "--all", "--confirm");
        assertThat(applied.exit()).as(applied.all()).isZero();
        nodes.shell(OLD, "echo own | tee -a /srv/data /srv/seed /srv/edited /srv/sync/upload; restic-backup");
        nodes.shell(OLD, "cd /srv; rm data seed edited users tokens sync/upload");
        String plan = scratch.resolve("plan.json").toString();
        site.file(OWN, module.replace("VERSION", "2")).suil().run("apply", "--all", "--dry-run", "--out", plan);
        applied = site.suil().run("apply", "--plan", plan, "--confirm");
        assertThat(applied.exit()).as(applied.all()).isZero();

        nodes.shell(OLD, "restic-restore --confirm");

        assertThat(nodes.shell(OLD, "cd /srv; readlink link; grep -r . .").lines())
                .containsExactlyInAnyOrder(
                        "v2",
                        "./a \"b\" \\c:2",
                        "./managed:2",
                        "./data:own",
                        "./seed:first",
                        "./seed:own",
                        "./edited:stays",
                        "./users:ann",
                        "./sync/only-2:2",
                        "./sync/upload:own",
                        "./edited:own");

        nodes.shell(OLD, "echo >>/var/lib/suil/state.json");
        assertThat(nodes.shell(OLD, "! restic-restore")).contains("ledger.list is missing or outdated");
        site.apply("--all");
        nodes.shell(OLD, "restic-restore");
    }

    @Test
    void dumpThatDoesNotFitTheServerIsRefusedBeforeAnyChange() {
        nodes.reset(OLD);
        site().file(ROLE, """
                        modules: [postgresql, mariadb, redis, restic]
                        postgresql: {databases: {shop: {}}}
                        mariadb: {databases: {blog: {}}}
                        restic: {repository: /var/backup, password: x}
                        """).file(NODE, node(OLD)).apply("--all");
        nodes.shell(OLD, """
                set -e; cd /
                runuser -u postgres -- psql -q shop -c 'CREATE EXTENSION citext; CREATE TABLE t AS SELECT generate_series(1, 9999)'
                mariadb blog -e 'CREATE TABLE t (a text) COLLATE utf8mb4_polish_ci'
                redis-cli set key "$(head -c 9000 /dev/urandom | base64)"
                restic-backup
                for name in postgresql mariadb redis; do restic-backup dump latest /var/backups/restic/$name >/root/$name; done
                sed s/citext/missing/g /root/postgresql >/root/extension
                sed s/utf8mb4_polish_ci/utf8mb4_missing_ci/ /root/mariadb >/root/collation""");

        assertThat(nodes.shell(OLD, "! postgresql-restore /root/extension")).contains("lacks the extensions missing");
        assertThat(nodes.shell(OLD, "! mariadb-restore /root/collation")).contains("collations utf8mb4_missing_ci");
        Map.of("postgresql", "/var/lib/postgresql/15/main", "mariadb", "/var/lib/mysql", "redis", "/var/lib/redis")
                .forEach((name, data) -> {
                    // Only this command sees the small disk.
                    String small = """
                            unshare -m sh -c 'cd %s; mount -t tmpfs -o size=8k none $PWD; mkdir $PWD/base
                            cat postmaster.pid >$PWD/postmaster.pid 2>/dev/null; %s-restore\s""".formatted(data, name);
                    assertThat(nodes.shell(OLD, "! " + small + "/root/" + name + "'"))
                            .contains("has room for", "Nothing was restored");
                    nodes.shell(OLD, small + "--check --ignore-space /root/" + name + "'");
                    nodes.shell(OLD, name + "-restore --check /root/" + name);
                });
        assertThat(nodes.shell(OLD, """
                        cd /; runuser -u postgres -- psql shop -Atc 'SELECT count(*) FROM t'
                        mariadb blog -Ne 'SELECT count(*) FROM t'; redis-cli exists key""")).isEqualTo("9999\n0\n1");
    }

    private ExampleSite oldHost(boolean fromRelease) {
        nodes.reset(OLD, VAULT, NEW);
        String key = nodes.shell(VAULT, """
                useradd -m vault && install -d -o vault ~vault/.ssh && ssh-keygen -q -t ed25519 -N '' -f /root/vault &&
                cp /root/vault.pub ~vault/.ssh/authorized_keys && cat /root/vault""");
        nodes.shell(OLD, """
                apt-get -qy install locales && echo 'en_US.UTF-8 UTF-8' >/etc/locale.gen && locale-gen &&
                update-locale LANG=en_US.UTF-8""");
        ExampleSite site = site().file(OWN, RESOURCES.formatted("old") + ENDED)
                .file(NODE, node(OLD))
                .file(ROLE, """
                        modules: [postgresql, mariadb, redis, restic, own]
                        postgresql:
                          users: {shop: {password: pg}}
                          databases: {shop: {owner: shop}}
                          settings: {data_directory: /srv/postgresql}
                        mariadb:
                          allow: [192.0.2.11]
                          users: {blog: {password: maria, privileges: {blog.*: ALL}}}
                          databases: {blog: {}}
                        restic:
                          repository: sftp:vault@%s:{node}
                          host_key: %s
                          ssh_key: "%s"
                          password: only for this test
                        """.formatted(
                                address(VAULT),
                                nodes.shell(VAULT, "cat /etc/ssh/ssh_host_ed25519_key.pub"),
                                key.replace("\n", "\\n")));
        SuilCommand.Result applied = (fromRelease ? BuiltSuil.of("87e2f607") : BuiltSuil.newSide())
                .run(site.suil(), "apply", "--all", "--confirm");
        assertThat(applied.exit()).as(applied.all()).isZero();
        run(OLD, "fill.sh");
        return site;
    }

    private ExampleSite site() {
        RealNodes.Host any = nodes.host(OLD);
        return ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, any)
                .file("data/common.yaml", """
                        edition: 2
                        deployment: {ssh_user: deploy, ssh_key: %s, ssh_known_hosts_file: %s}
                        """.formatted(any.identityFile(), any.knownHosts()));
    }

    private String node(String host) {
        return "role: store\ndeployment: {ssh_host: %s}\n".formatted(address(host));
    }

    private String address(String host) {
        return nodes.host(host).address();
    }

    private String run(String host, String line) {
        String script = line.replaceAll(" .*", "");
        nodes.copy(host, Path.of("src/test/resources/nodes/restore", script), "/run/" + script);
        return nodes.shell(host, "sh /run/" + line);
    }
}
