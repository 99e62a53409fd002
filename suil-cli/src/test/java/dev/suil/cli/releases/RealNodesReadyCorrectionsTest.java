package dev.suil.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.suil.cli.testing.Debs;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A release sets up a host with ready modules. This version corrects what was wrong there, and keeps what was right. */
@Tag(Tier.SUBJECT)
@Tag(Subject.RELEASES)
@Needs(
        hosts = {"web-01", "web-03@trixie"},
        programs = {"git", "mvn"},
        packages = Debs.READY)
final class RealNodesReadyCorrectionsTest {

    private static final String BOOKWORM = "web-01.example.com";
    private static final String TRIXIE = "web-03.example.com";
    private static final String V050 = "153c214c";
    private static final String V060 = "87e2f607";

    private static final String RESTIC =
            "password: test, # not a secret\n  repository: /var/backup, paths: !replace [/opt]";
    private static final String READABLE = "cd /; runuser -u nobody -- grep -rsl Sesame /etc /var/lib/suil || :";
    private static final String PROCESSES =
            "systemctl show -p Id,MainPID redis-server mariadb 'postgresql@*' unbound haproxy";
    private static final String PSQL = "cd /; runuser -u nobody -- psql postgres -XtAc 'SHOW port' 2>&1 || :";
    private static final String CONNINFO = "cd /; runuser -u postgres -- psql -XtAc 'SHOW primary_conninfo'";

    @TempDir
    private Path scratch;

    private final RealNodes nodes = RealNodes.of(BOOKWORM, TRIXIE);
    private String host;
    private ExampleSite site;

    @ParameterizedTest
    @CsvSource({V060 + "," + BOOKWORM, V050 + "," + TRIXIE})
    void secretOfPostgresqlHidesOnlyItself(String release, String name) {
        start(name);
        String role =
                "modules: [postgresql]\npostgresql:\n  users: {nobody: {}}\n  settings:\n    port: 5433\n    %s\n";
        released(release, role.formatted("primary_conninfo: " + secret("password=Sesame")));
        if (release.equals(V050)) {
            assertThat(shell(READABLE)).endsWith("/settings.conf");
        } else {
            assertThat(shell(PSQL)).contains("5432", "No such file");
        }

        assertThat(applyRestartsNothing()).doesNotContain("Sesame");

        assertThat(shell(PSQL)).isEqualTo("5433");
        assertThat(shell(READABLE)).isEmpty();
        assertThat(shell(CONNINFO)).isEqualTo("password=Sesame");

        role(role.formatted("primary_conninfo: " + secret("password=Sesame-2")));
        applyRestartsNothing();
        assertThat(shell(CONNINFO)).isEqualTo("password=Sesame-2");

        String alter = "cd /; runuser -u postgres -- psql -Xc \"ALTER SYSTEM %s\" -c 'SELECT pg_reload_conf()'";
        shell(alter.formatted("SET primary_conninfo = 'host=other'"));
        assertThat(site.apply("--all").all()).containsIgnoringWhitespaces("ALTER SYSTEM RESET primary_conninfo");
        shell(alter.formatted("RESET ALL"));

        String processes = shell(PROCESSES);
        assertThat(role(role.formatted("")).apply("--all", "-v").all()).doesNotContain("Sesame");
        assertThat(shell(CONNINFO + ";" + READABLE)).isEmpty();
        assertThat(shell("grep -rl Sesame /etc || :")).isEmpty();
        assertThat(shell(PROCESSES)).isEqualTo(processes);
    }

    @Test
    void secretsOfMariadbAndUnboundKeepNoClientOut() {
        start(BOOKWORM);
        released(V050, """
                modules: [mariadb, unbound]
                mariadb:
                  users: {shop: {password: shop}}
                  settings:
                    port: 3307
                    wsrep_sst_auth: %s
                unbound:
                  hosts: [192.0.2.1 gw.example.com]
                  settings:
                    port: 5353
                    local-data: %s
                """.formatted(secret("Sesame"), secret("'vault.example.com. TXT Sesame'")));
        String clients = """
                cd /; runuser -u nobody -- sh -c "mariadb -ushop -pshop -Ne 'SELECT @@port'
                  dig +short -p 5353 @127.0.0.1 gw.example.com" 2>&1""";
        assertThat(shell(READABLE).lines()).hasSize(2);
        assertThat(shell(clients).lines()).containsExactly("3307", "192.0.2.1");

        applyRestartsNothing();

        assertThat(shell(READABLE)).isEmpty();
        assertThat(shell(clients).lines()).containsExactly("3307", "192.0.2.1");
        assertThat(shell("dig +short -p 5353 @127.0.0.1 vault.example.com TXT")).isEqualTo("\"Sesame\"");
        SuilCommand.Result last = BuiltSuil.of(V060).run(site.suil(), "apply", "--all", "--dry-run");
        assertThat(last.all().lines().filter(line -> line.matches(" {2,4}[-+~>?] .*")))
                .singleElement(STRING)
                .contains("file /usr/local/sbin/mariadb-restore");
    }

    @Test
    void settingsWithoutASecretAndSmallDatabasesStayAsTheyWere() {
        start(BOOKWORM);
        released(V050, """
                modules: [postgresql, mariadb, unbound]
                postgresql:
                  users: {nobody: {}}
                  databases: {shop: {}}
                  settings: {port: 5433, primary_conninfo: host=db-01}
                mariadb: {databases: {blog: {}}, settings: {port: 3307}}
                unbound: {settings: {port: 5353, identity: resolver}}
                """);
        String files = "stat -c '%n %a %U %G %z' /etc/postgresql/*/main/conf.d/* /etc/mysql/*.d/* /etc/unbound/*.d/*";
        String before = shell(files);
        shell("""
                set -e; cd /
                runuser -u postgres -- psql shop -c "CREATE TABLE notes AS SELECT 'DROP DATABASE old;' AS line"
                mariadb blog -e 'CREATE TABLE posts AS SELECT 7 AS id'""");
        String restored = """
                set -e; cd /
                runuser -u postgres -- with-postgresql pg_dumpall --clean --if-exists >/root/postgresql
                mariadb-dump-local --databases blog >/root/mariadb
                mariadb blog -e 'DELETE FROM posts'
                runuser -u postgres -- psql -q shop -c 'DELETE FROM notes'
                { postgresql-restore /root/postgresql; mariadb-restore /root/mariadb; } >/dev/null 2>&1
                runuser -u postgres -- psql shop -XtAc 'SELECT line FROM notes'
                mariadb blog -Ne 'SELECT id, @@max_allowed_packet FROM posts'""";
        String content = "DROP DATABASE old;\n7\t16777216";
        assertThat(shell(restored)).isEqualTo(content);

        applyRestartsNothing();

        assertThat(shell(files)).isEqualTo(before);
        assertThat(shell(PSQL)).isEqualTo("5433");
        assertThat(shell(restored)).isEqualTo(content);
    }

    @ParameterizedTest
    @ValueSource(strings = {BOOKWORM, TRIXIE})
    void restoreOfPostgresqlEndsSessionsAndKeepsTheTextOfFunctions(String name) {
        start(name);
        role("modules: [postgresql]\npostgresql: {databases: {blog: {}, shop: {}}}\n")
                .apply("--all");
        String psql = "cd /; runuser -u postgres -- psql -XtA ";
        shell(psql + "blog -c 'CREATE FUNCTION hint() RETURNS text LANGUAGE sql AS"
                + " $f$SELECT $t$run\nDROP DATABASE old;\nonce$t$$f$'");
        shell("""
                set -e; cd /
                runuser -u postgres -- with-postgresql pg_dumpall --clean --if-exists >/root/dump
                for name in shop postgres; do systemd-run -q --collect --uid postgres psql $name -c 'LISTEN a' -c '\\! tail -f /dev/null'; done""");
        RealNodes.await(
                "both sessions",
                () -> shell(psql + "-c \"SELECT count(*) FROM pg_stat_activity WHERE query = 'LISTEN a'\"")
                        .equals("2"));

        shell("postgresql-restore /root/dump");

        assertThat(shell(psql + "blog -c 'SELECT hint()'")).isEqualTo("run\nDROP DATABASE old;\nonce");
    }

    @ParameterizedTest
    @CsvSource({"pidfile: /srv/redis/pid," + BOOKWORM, "rename-command: CONFIG hidden," + TRIXIE})
    void redisKeepsItsKeysIfItCanAlreadyWriteItsFolder(String setting, String name) {
        start(name);
        shell("""
                set -e
                apt-get -qy install redis-server
                install -d -o redis /srv/redis
                mkdir /etc/systemd/system/redis-server.service.d
                printf '[Service]\\nReadWritePaths=/srv/redis\\n' >/etc/systemd/system/redis-server.service.d/own.conf
                systemctl daemon-reload""");
        released(V050, """
                modules: [redis]
                redis: {persistence: none, settings: {logfile: /srv/redis/log, %s}}
                """.formatted(setting));
        shell("redis-cli set color green");

        applyRestartsNothing();

        assertThat(shell("redis-cli get color")).isEqualTo("green");
    }

    @Test
    void redisRestartsForANewFolderAndForLimitsThatItCannotChange() {
        start(BOOKWORM);
        String role = "modules: [redis]\nredis: {memory: %s, settings: {%s}}\n";
        String memory = "redis-cli info memory | grep ^maxmemory_human";
        released(V060, role.formatted("10mb", ""));
        assertThat(site.apply("--all", "--detailed-exit-code").all()).contains("nothing to do");

        shell("install -d -o redis /srv/redis");
        String moved = "logfile: /srv/redis/log, pidfile: /srv/redis/pid";
        role(role.formatted("10mb", moved)).apply("--all");
        assertThat(shell("cat /srv/redis/log")).contains("Ready to accept");

        role(role.formatted("20mb", moved));
        applyRestartsNothing();
        assertThat(shell(memory)).contains("20.00M");

        String closed = moved + ", rename-command: CONFIG hidden";
        role(role.formatted("20mb", closed)).apply("--all");
        role(role.formatted("30mb", closed)).apply("--all");
        assertThat(shell(memory)).contains("30.00M");
    }

    @Test
    void applyRunsNoDumpOfTheUserAndWarnsUntilItHasWorked() {
        start(BOOKWORM);
        shell("systemd-run -q -u wiki tail -f /dev/null");
        String role = "modules: [redis, restic]\nredis: {settings: {%s}}\nrestic: {" + RESTIC + ", dumps: {%s}}\n";
        String dumps = """
                wiki: "systemctl freeze wiki && head -c 60M /dev/zero && systemctl thaw wiki && touch /root/wiki",
                  redis: touch /root/redis; redis-cli --rdb -""";
        String ran = "ls /root; systemctl show -P FreezerState wiki";
        String[] warnings = {"restic.dumps.wiki has not worked yet", "restic.dumps.redis has not worked yet"};

        assertThat(role(role.formatted("", dumps)).apply("--all").all()).contains(warnings);
        assertThat(shell(ran)).isEqualTo("running");

        // A restart of Redis is another reason to try its dump.
        role(role.formatted("databases: 4", dumps)).apply("--all");
        assertThat(plan()).contains(warnings);
        SuilCommand.Result strict = site.suil().run("validate", "--strict");
        assertThat(strict.exit()).as(strict.all()).isZero();
        // The host has the user's command until the apply.
        role(role.formatted("databases: 4", ""));
        plan();
        assertThat(shell(ran)).isEqualTo("running");

        shell("systemctl start restic-backup");
        assertThat(shell(ran).lines()).containsExactly("redis", "wiki", "running");
        shell("rm /root/redis /root/wiki");
        assertThat(role(role.formatted("databases: 8", dumps)).apply("--all").all())
                .doesNotContain("warning");
        assertThat(shell(ran)).isEqualTo("running");
    }

    @Test
    void applyStillTriesTheDumpsOfReadyModules() {
        start(BOOKWORM);
        String role = "modules: [postgresql, mariadb, redis, restic]\nrestic: {" + RESTIC + ", dumps: {%s}}\n";
        released(V060, role.formatted("own: seq 3"));
        String dumps = "grep '^dump ' /usr/local/sbin/restic-backup; ls /var/cache/restic/unproved";
        String proved = shell(dumps);
        assertThat(applyRestartsNothing()).doesNotContain("warning");
        assertThat(shell(dumps)).isEqualTo(proved);

        role(role.formatted("postgresql: '', mariadb: '', redis: ''")).apply("--all");
        shell("""
                ln -sf /bin/false /usr/lib/postgresql/15/bin/pg_dumpall; ln -sf /bin/false /usr/bin/mariadb-dump
                redis-cli ACL SETUSER default -sync -psync""");
        SuilCommand.Result refused = role(role.formatted("")).suil().run(ExampleSite.applyArguments("--all"));

        assertThat(refused.exit()).as(refused.all()).isEqualTo(1);
        assertThat(refused.all())
                .containsIgnoringWhitespaces("restic.dumps.postgresql ends with status 1")
                .containsIgnoringWhitespaces("restic.dumps.mariadb ends with status 1")
                .containsIgnoringWhitespaces("restic.dumps.redis ends with status 1");
    }

    @Test
    void completeBackupHasTheSameFilesAndRetention() {
        start(BOOKWORM);
        shell("echo page >/opt/page; echo junk >/opt/a.tmp");
        released(V050, """
                modules: [redis, restic]
                redis: {password: open-sesame}
                restic: {%s, exclude: ["*.tmp"], keep: !replace {last: 2}, dumps: {own: "seq 3 | tac"}}
                """.formatted(RESTIC));
        String night = """
                set -e
                systemctl start restic-backup
                restic-backup ls latest | grep ^/
                restic-backup dump latest /var/backups/restic/own
                restic-backup dump latest /var/backups/restic/redis >/root/dump
                redis-check-rdb /root/dump | grep 'keys read'
                restic-backup snapshots | grep -E 'snapshots$|incomplete'""";
        shell("REDISCLI_AUTH=open-sesame redis-cli set color green && systemctl start restic-backup");
        String before = shell(night);
        assertThat(before)
                .contains("/opt/page", "3\n2\n1", "1 keys read", "2 snapshots")
                .doesNotContain("a.tmp");

        applyRestartsNothing();

        String ledger = "/var/backups/restic/.suil\n/var/backups/restic/.suil/state.json\n";
        assertThat(shell(night)).contains(ledger).isEqualTo(before.replace("/restic\n", "/restic\n" + ledger));
    }

    @Test
    void haproxyReplacesForwardedForOnlyWhereTheDataDoesNotNameIt() {
        start(BOOKWORM);
        shell("apt-get -qy install curl");
        released(V050, """
                modules: [haproxy]
                haproxy:
                  frontends:
                    edge: {port: 8001, backend: web}
                    cdn: {port: 8002, backend: web, settings: {option: forwardfor}}
                    source: {port: 8003, backend: web, settings: {http-request: set-src hdr(X-Visitor)}}
                    echo:
                      port: 8080
                      settings:
                        option: forwardfor except 127.0.0.1
                        http-request: return content-type text/plain lf-string "%[req.fhdr(X-Forwarded-For,1)]"
                  backends:
                    web: {servers: ["127.0.0.1:8080"]}
                """);
        String seen = """
                ask() { curl -fsS -H "$2" "http://127.0.0.1:$1/" | sed 's/^::ffff://'; echo; }
                ask 8001 'X-Forwarded-For: 192.0.2.66'
                ask 8001 'X-Other: 1'
                ask 8002 'X-Forwarded-For: 192.0.2.7'
                ask 8003 'X-Visitor: 192.0.2.8'""";
        assertThat(shell(seen).lines()).containsExactly("192.0.2.66", "127.0.0.1", "192.0.2.7", "192.0.2.8");

        applyRestartsNothing();

        assertThat(shell(seen).lines()).containsExactly("127.0.0.1", "127.0.0.1", "192.0.2.7", "192.0.2.8");
    }

    @Test
    void nginxDropsForwardedHeadersOnlyFromUntrustedPeers() {
        start(BOOKWORM);
        shell("apt-get -qy install curl");
        released(V060, """
                modules: [nginx]
                nginx:
                  trusted_proxies: [127.0.0.2]
                  sites:
                    shop: {proxy: "127.0.0.1:8080"}
                    own: {proxy: "127.0.0.1:8080", settings: {proxy_set_header: X-Forwarded-Host $host}}
                    127.0.0.1: {proxy: "127.0.0.1:8080"}
                """);
        shell("""
                echo 'server { listen 8080; return 200 "$http_forwarded/$http_x_forwarded_host"; }' >/etc/nginx/conf.d/echo.conf
                systemctl restart nginx""");
        String seen = """
                ask() { curl -fsS --interface $1 -H "Host: $2" -H 'Forwarded: for=a' -H 'X-Forwarded-Host: b' 127.0.0.1; echo; }
                ask 127.0.0.2 shop; ask 127.0.0.3 shop; ask 127.0.0.3 own; ask 127.0.0.2 127.0.0.1""";
        assertThat(shell(seen).lines()).containsExactly("for=a/b", "for=a/b", "for=a/own", "for=a/b");

        site.apply("--all");
        shell("systemctl restart nginx");

        assertThat(shell(seen).lines()).containsExactly("for=a/b", "/", "/own", "for=a/b");

        // A header that the user sets for all sites comes only once, wherever that stands.
        shell("""
                echo 'proxy_set_header x-forwarded-host $host;' >/etc/nginx/conf.d/own.conf
                printf 'server {\\nlisten 81;\\nproxy_set_header Forwarded c;\\n}\\n' >/etc/nginx/conf.d/site.conf""");
        site.apply("--all");
        shell("systemctl restart nginx");
        assertThat(shell(seen).lines()).startsWith("for=a/shop", "/shop");
        shell("rm /etc/nginx/conf.d/own.conf");
        role("""
                modules: [nginx]
                nginx:
                  trusted_proxies: [127.0.0.2]
                  settings: {http: {proxy_set_header X-Forwarded-Host: $host}}
                  sites: {shop: {proxy: "127.0.0.1:8080"}}
                """).apply("--all");
        assertThat(shell("nginx -T 2>/dev/null | grep -ci 'proxy_set_header X-Forwarded-Host'"))
                .isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(strings = {BOOKWORM, TRIXIE})
    void journalSurvivesTheFirstReboot(String name) {
        start(name);
        shell("rm -r /var/log/journal");
        nodes.reboot(host);
        released(V060, "modules: [logs]\n");
        assertThat(shell("ls /var/log")).doesNotContain("journal");

        applyRestartsNothing();
        shell("logger first order");
        nodes.reboot(host);

        assertThat(shell("journalctl -g 'first order'")).contains("first order");
        site.apply("--all", "--detailed-exit-code");
    }

    @Test
    void journalOnTheDiskStaysAsItIs() {
        start(BOOKWORM);
        released(V060, "modules: [logs]\n");

        assertThat(site.apply("--all", "--detailed-exit-code").all()).contains("nothing to do");
    }

    @Test
    void restartThatEmptiesRedisIsARisk() {
        start(BOOKWORM);
        String risk = "Redis has no persistence, and loses its keys";
        String role = "modules: [redis]\nredis: {persistence: %s, %s}\n";
        released(V060, role.formatted("none", "memory: 64mb"));
        role(role.formatted("none", "settings: {timeout: 9}"));
        assertThat(plan()).contains("+timeout 9").doesNotContain(risk);
        shell("redis-cli set color green");

        assertThat(plan()).contains(risk, "a new redis.conf restarts it");
        role(role.formatted("snapshots", "settings: {timeout: 9}"));
        assertThat(plan()).contains(risk);
        role(role.formatted("none", "settings: {masterauth: " + secret("Sesame") + " }"));
        assertThat(plan()).contains(risk, "masterauth").doesNotContain("Sesame");
        role(role.formatted("none", "memory: 32mb"));
        assertThat(applyRestartsNothing()).doesNotContain(risk);
        role(role.formatted("snapshots", "memory: 32mb"));
        assertThat(applyRestartsNothing()).doesNotContain(risk);
        assertThat(role(role.formatted("snapshots", "settings: {timeout: 9}"))
                        .apply("--all")
                        .all())
                .doesNotContain(risk);
        assertThat(shell("redis-cli get color")).isEqualTo("green");

        String withSecret = "settings: {masterauth: " + secret("Sesame") + " }";
        role(role.formatted("none", withSecret)).apply("--all");
        shell("redis-cli set color green");
        role(role.formatted("none", "memory: 32mb, " + withSecret));
        assertThat(applyRestartsNothing()).doesNotContain(risk);
        role(role.formatted("none", "memory: 32mb, settings: {masterauth: " + secret("Other") + " }"));
        assertThat(plan()).contains(risk, "masterauth");
    }

    @Test
    void haproxyWithAddressesAndItsOwnHeaderHasNothingToDo() {
        start(BOOKWORM);
        released(V050, """
                modules: [haproxy]
                haproxy:
                  frontends:
                    www: {backend: web, settings: {option: forwardfor}}
                    database: {port: 5432, backend: database}
                  backends:
                    web: {servers: ["web-01 127.0.0.1:8081", "web-02 [::1]:8081"]}
                    database: {mode: tcp, servers: ["127.0.0.1:8082"]}
                """);

        assertThat(site.apply("--all", "--detailed-exit-code").all()).contains("nothing to do");
    }

    private void start(String name) {
        host = name;
        nodes.reset(host);
        site = ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, nodes.host(host))
                .file("data/common.yaml", "{edition: 2, lookups: workspace}\n")
                .node(nodes.host(host), "server", "deploy", "  workspace: ours");
        String key = site.suil().run("keygen").out();
        site.file("data/recipients.txt", key.replaceAll("(?s).*?(age1\\w+).*", "$1\n"))
                .file(".env", "SUIL_AGE_KEY=" + key.replaceAll("(?s).*(AGE-SECRET-KEY-\\w+).*", "$1\n"));
    }

    private String secret(String text) {
        return site.suil().run("encrypt", text).out().strip();
    }

    private ExampleSite role(String text) {
        return site.file("data/roles/server.yaml", text);
    }

    private void released(String release, String role) {
        SuilCommand.Result result = BuiltSuil.of(release).run(role(role).suil(), ExampleSite.applyArguments("--all"));
        assertThat(result.exit()).as(result.all()).isZero();
    }

    /** Applies, and returns the output. The next apply must have nothing to do, and no warning. */
    private String applyRestartsNothing() {
        String before = shell(PROCESSES);
        String output = site.apply("--all", "-v").all();
        assertThat(shell(PROCESSES)).as(output).isEqualTo(before);
        assertThat(site.apply("--all", "--detailed-exit-code").all()).doesNotContain("warning");
        return output;
    }

    private String plan() {
        return site.suil().run("apply", "--all", "--dry-run").all();
    }

    private String shell(String script) {
        return nodes.shell(host, script);
    }
}
