package dev.suil.cli.modules;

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
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * One shop from the defaults of the ready modules, and what happens to it after the apply, in order.
 * {@code -Dsuil.new=COMMIT} sets it up with an earlier version.
 */
@Tag(Tier.SUBJECT)
@Tag(Subject.MODULES)
@Needs(
        hosts = {"lb-01", "web-01@trixie", "web-02", "store-01", "ops-01@trixie"},
        packages = {Debs.READY, "strace"})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RealNodesShopTest {

    private static final Path FILES = Path.of("src/test/resources/nodes/shop");
    private static final String LB = "lb-01.example.com";
    private static final String WEB = "web-01.example.com";
    private static final String OTHER_WEB = "web-02.example.com";
    private static final String STORE = "store-01.example.com";
    private static final String OPS = "ops-01.example.com";
    private static final List<String> ALL = List.of(LB, WEB, OTHER_WEB, STORE, OPS);

    private static final String CONTENT = """
            cd /
            runuser -u postgres -- psql shop -tAc 'SELECT id, md5(photo) FROM orders ORDER BY id'
            mariadb blog -Ne 'SELECT id, MD5(photo) FROM posts ORDER BY id'
            redis-cli dbsize; redis-cli get basket; cat /srv/upload""";

    @TempDir
    private static Path scratch;

    private static RealNodes nodes;
    private static ExampleSite site;

    @BeforeAll
    static void setUpTheShop() throws IOException {
        nodes = RealNodes.of(ALL.toArray(String[]::new));
        RealNodes.Host any = nodes.host(LB);
        Path config = Files.writeString(
                scratch.resolve("ssh_config"),
                "UserKnownHostsFile %s\nUser deploy\nIdentityFile %s\n"
                        .formatted(any.knownHosts(), any.identityFile()));
        site = ExampleSite.copy(FILES.resolve("workspace"), scratch, any);
        Files.writeString(
                site.folder().resolve("data/common.yaml"),
                Files.readString(FILES.resolve("workspace/data/common.yaml")) + "deployment: {ssh_config_file: "
                        + config + "}\n");
        for (String host : ALL) {
            site.file(
                    "data/nodes/" + host + ".yaml",
                    "role: %s\ndeployment: {ssh_host: %s}\n".formatted(host.replaceFirst("-.*", ""), address(host)));
        }
        for (String host : List.of(WEB, OTHER_WEB)) {
            nodes.copy(host, FILES.resolve("shop.py"), "/root/shop.py");
            nodes.shell(host, "tar -C /root --mode 644 -czf /srv/shop-1.tar.gz shop.py");
        }
        String certificate = nodes.shell(LB, """
                openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=shop.example.com \\
                  -addext subjectAltName=DNS:shop.example.com -keyout /root/shop.key -out /root/shop.crt 2>/dev/null
                cat /root/shop.crt""");
        site.file(
                "data/modules/haproxy.yaml",
                "haproxy: {certificates: {shop.example.com: {certificate: %s, key: %s}}}\n"
                        .formatted(quoted(certificate), quoted(nodes.shell(LB, "cat /root/shop.key"))));
        String key = nodes.shell(OPS, """
                useradd -m vault && install -d -o vault ~vault/.ssh && ssh-keygen -q -t ed25519 -N '' -f /root/vault &&
                cp /root/vault.pub ~vault/.ssh/authorized_keys && cat /root/vault""");
        site.file(
                "data/modules/restic.yaml",
                "restic: {ssh_key: %s, host_key: %s}\n"
                        .formatted(quoted(key), quoted(nodes.shell(OPS, "cat /etc/ssh/ssh_host_ed25519_key.pub"))));
        if (System.getProperty("suil.new") == null) {
            site.file(
                    "data/modules/nginx.yaml",
                    "nginx: {trusted_proxies: !LOOKUP {role: lb, field: deployment.ssh_host}}\n");
        }

        SuilCommand.Result applied =
                BuiltSuil.newSide().run(site.suil(), "apply", "--all", "--confirm", "--parallel", "3");
        assertThat(applied.exit()).as(applied.all()).isZero();

        nodes.shell(OPS, "apt-get -qy install curl && cat >/root/shop.crt <<END\n" + certificate + "\nEND");
        // No client has sent the large row as a whole, so the server needs no other setting for it.
        nodes.shell(STORE, """
                set -e
                apt-get -qy install strace
                cd / && echo photo >/srv/upload
                PGPASSWORD=Sesame-postgresql psql -h 127.0.0.1 -U shop shop -c "CREATE TABLE orders AS
                  SELECT id, repeat('x', CASE id WHEN 7 THEN 20000000 ELSE id END) AS photo FROM generate_series(1, 9) id"
                mariadb blog -e "CREATE TABLE posts (id INT, photo LONGBLOB); INSERT INTO posts VALUES (1, 'small')"
                mariadb -e 'SET GLOBAL max_allowed_packet = 67108864'
                mariadb blog -e "INSERT INTO posts VALUES (2, REPEAT(UNHEX('00FF270A5C'), 4000000))"
                mariadb -e 'SET GLOBAL max_allowed_packet = 16777216'
                seq 1000 | sed 's/.*/set key& &/' | redis-cli && redis-cli set basket full""");
    }

    @Test
    @Order(1)
    void applicationSeesTheVisitorWhoCannotForgeThat() {
        String forged = "-H 'X-Forwarded-For: 192.0.2.66' -H 'X-Real-IP: 192.0.2.66' -H 'X-Forwarded-Proto: %s'";
        for (int server = 0; server < 2; server++) {
            assertThat(visit(forged.formatted("http")).lines())
                    .contains(
                            "X-Real-IP: " + address(OPS),
                            "X-Forwarded-For: " + address(OPS),
                            "X-Forwarded-Proto: https");
        }
        for (String host : List.of(WEB, OTHER_WEB)) {
            String direct =
                    "curl -fsS -H 'Host: shop.example.com' %s http://%s/".formatted(forged.formatted("https"), host);
            assertThat(nodes.shell(OPS, direct).lines())
                    .contains(
                            "X-Real-IP: " + address(OPS),
                            "X-Forwarded-For: " + address(OPS),
                            "X-Forwarded-Proto: http");
        }
    }

    @Test
    @Order(2)
    void nightPassesWithoutAFailureOrAnAlert() {
        assertThat(nodes.shell(STORE, "redis-cli save")).isEqualTo("OK");
        for (String host : ALL) {
            nodes.copy(host, FILES.resolve("night.sh"), "/root/night.sh");
            assertThat(nodes.shell(host, "sh /root/night.sh; systemctl --failed --no-legend"))
                    .as(host)
                    .isEmpty();
        }
        visit("-A after-the-rotation");
        visit("-A after-the-rotation");
        assertThat(nodes.shell(WEB, "ls /var/log/nginx/access.log.1; cat /var/log/nginx/access.log"))
                .contains("after-the-rotation");
        assertThat(nodes.shell(LB, "journalctl -q -t haproxy")).contains(address(OPS));
        RealNodes.await(
                "the metric of the backup",
                () -> !query("restic_last_success_timestamp_seconds > 0").isEmpty());
        awaitAlerts();
    }

    @Test
    @Order(3)
    void noOtherUserSeesASecret() {
        assertThat(nodes.shell(STORE, "strace -fqq -s 9999 -e trace=execve -e signal=none restic-backup 2>&1 || :"))
                .contains("[\"restic\", \"backup\"")
                .doesNotContain("Sesame");
        for (String host : ALL) {
            assertThat(nodes.shell(host, """
                            cd /; exec runuser -u nobody -- sh -c '
                              word="Ses""ame-|BEGIN (OPENSSH )?PRIVATE"" KEY"
                              { ps -eww -o args; systemctl show --all "*"; } | grep -E "$word" | grep -v "grep -E"
                              grep -rslE -D skip "$word" /etc /run /var/log /var/cache /var/backups /var/lib/app /var/lib/suil /opt /srv /tmp /usr/local
                              :'""")).as(host).isEmpty();
        }
    }

    @Test
    @Order(4)
    void rebootChangesNothing() {
        String content = nodes.shell(STORE, CONTENT);
        for (String host : ALL) {
            nodes.reboot(host);
            assertThat(nodes.shell(host, "systemctl is-system-running --wait || systemctl --failed"))
                    .as(host)
                    .isEqualTo("running");
        }
        awaitServers(2);
        assertThat(visit("")).startsWith("GET / ");
        assertThat(nodes.shell(STORE, CONTENT)).isEqualTo(content);
        awaitAlerts();
        SuilCommand.Result again =
                BuiltSuil.newSide().run(site.suil(), "apply", "--all", "--dry-run", "--detailed-exit-code");
        assertThat(again.exit()).as(again.all()).isZero();
    }

    @Test
    @Order(5)
    void oneMemberServesAllWhileTheOtherIsDead() {
        nodes.script("kill", OTHER_WEB);
        try {
            awaitServers(1);
            awaitAlerts("HostDown " + OTHER_WEB);
            nodes.copy(LB, FILES.resolve("crowd.py"), "/root/crowd.py");
            assertThat(nodes.shell(LB, "python3 /root/crowd.py")).isEqualTo("HTTP/1.1 200");
        } finally {
            nodes.script("start", OTHER_WEB);
        }
        awaitServers(2);
    }

    @Test
    @Order(6)
    void nameThatDoesNotResolveStopsOnlyItsServerAndOnlyMeanwhile() {
        nodes.shell(LB, "cp /etc/hosts /root/hosts && grep -v web-02 /root/hosts >/etc/hosts");
        try {
            nodes.shell(LB, "systemctl restart haproxy");
            awaitServers(1);
            assertThat(visit("")).startsWith("GET / ");
            SuilCommand.Result refused = site.suil()
                    .run("apply", "--node", LB, "--confirm", "--set", "haproxy.settings.global.maxconn=5000");
            assertThat(refused.all()).contains("could not resolve address");
            assertThat(refused.exit()).isEqualTo(1);
        } finally {
            nodes.shell(LB, "cat /root/hosts >/etc/hosts");
        }
        awaitServers(2);
    }

    @Test
    @Order(7)
    void eachAlertFiresForItsCause() {
        nodes.shell(WEB, """
                set -e
                mkdir /srv/small && mount -t tmpfs -o size=1m tmpfs /srv/small && head -c 1000000 /dev/zero >/srv/small/file
                sed 's/^MemAvailable:.*/MemAvailable: 1000 kB/' /proc/meminfo >/run/meminfo && mount --bind /run/meminfo /proc/meminfo""");
        // A first backup that fails has no earlier success to be compared with.
        nodes.shell(STORE, """
                rm -f /var/lib/prometheus/node-exporter/restic.prom
                systemctl stop mariadb; ! systemctl start restic-backup; systemctl start mariadb""");
        try {
            awaitAlerts(
                    "BackupOld " + STORE, "DiskAlmostFull " + WEB, "MemoryAlmostFull " + WEB, "UnitFailed " + STORE);
            RealNodes.await(
                    "Alertmanager",
                    () -> nodes.shell(OPS, "amtool --alertmanager.url http://localhost:9093 alert query")
                            .contains("restic-backup.service failed on " + STORE));
        } finally {
            nodes.shell(WEB, "umount /srv/small /proc/meminfo");
        }
        nodes.shell(STORE, "systemctl start restic-backup");
        nodes.shell(OPS, "systemctl stop prometheus-alertmanager");
        awaitAlerts("JobDown localhost:9093");
        nodes.shell(OPS, "systemctl start prometheus-alertmanager");

        String threeDaysAgo = "sed -i \"s/timestamp_seconds .*/timestamp_seconds $(date -d '3 days ago' +%s)/\" "
                + "/var/lib/prometheus/node-exporter/restic.prom";
        nodes.shell(STORE, threeDaysAgo);
        awaitAlerts("BackupOld " + STORE);
        site.apply("--node", STORE, "--set", "restic.schedule=2099-01-01");
        nodes.shell(STORE, "systemctl start restic-backup && " + threeDaysAgo);
        RealNodes.await(
                "the old time",
                () -> !query("time() - restic_last_success_timestamp_seconds > 86400"
                                + " and restic_backup_interval_seconds > 1e6")
                        .isEmpty());
        awaitAlerts();

        nodes.copy(OPS, FILES.resolve("clock.yaml"), "/root/clock.yaml");
        assertThat(nodes.shell(OPS, "promtool test rules /root/clock.yaml")).contains("SUCCESS");
        assertThat(query("count(node_time_seconds)")).contains("=> 5 @");
    }

    @Test
    @Order(8)
    void lostDataHostComesBackByTheCookbook() throws IOException {
        String content = nodes.shell(STORE, CONTENT);
        nodes.shell(STORE, "systemctl start restic-backup");
        nodes.reset(STORE);
        site.apply("--node", STORE, "--set", "redis.persistence=log");
        // The application finds the new server before the restore.
        nodes.shell(STORE, "systemd-run -q --collect --uid postgres psql shop -c 'SELECT pg_sleep(600)'");
        site.file("data/modules/redis.yaml", "redis: {persistence: log}\n");

        FollowedPage.of(Path.of("../docs/cookbook.md"))
                .with(Map.of("192.0.2.22", address(STORE), "192.0.2.23", address(STORE)))
                .section("Restore onto a new host")
                .follow(site.suil(), true);

        assertThat(nodes.shell(STORE, CONTENT)).isEqualTo(content).contains("1001");
        nodes.reboot(STORE);
        assertThat(nodes.shell(STORE, CONTENT)).isEqualTo(content);
        assertThat(nodes.shell(STORE, """
                systemctl start restic-backup && systemctl is-active restic-backup.timer &&
                PGPASSWORD=Sesame-postgresql psql -h 127.0.0.1 -U shop shop -tAc 'SELECT count(*) FROM orders' &&
                mariadb -ublog -pSesame-mariadb blog -Ne 'SELECT count(*) FROM posts'""").lines()).containsExactly("active", "9", "2");
    }

    /** Asks the shop over HTTPS, as a visitor on the monitoring host. */
    private static String visit(String options) {
        return nodes.shell(
                OPS,
                "curl -fsS --cacert /root/shop.crt --resolve shop.example.com:443:%s %s https://shop.example.com/"
                        .formatted(address(LB), options));
    }

    private static void awaitServers(int count) {
        RealNodes.await(count + " servers", () -> nodes.shell(LB, """
                        echo 'show stat' | socat - /run/haproxy/admin.sock | awk -F , '$2 ~ /^web-/ && $18 == "UP"' | wc -l""").equals(String.valueOf(count)));
    }

    /** Waits until all hosts are measured, and exactly these alerts fire. The clock is that of this machine. */
    private static void awaitAlerts(String... wanted) {
        // Prometheus may have scraped the target of Debian's own configuration, before its restart.
        String measured = "count(last_over_time(up{job='node'}[30s]))";
        try {
            RealNodes.await("the alerts", () -> query(measured).contains("=> 5 @") && alerts().equals(List.of(wanted)));
        } catch (AssertionError e) {
            assertThat(alerts()).containsExactly(wanted);
            throw e;
        }
    }

    /** Only recent samples count: after a restart, Prometheus returns those of ended alerts for five minutes. */
    private static List<String> alerts() {
        return query(
                        "count by (alertname, instance) (last_over_time(ALERTS{alertname!='ClockWrong', alertstate='firing'}[15s]))")
                .lines()
                .map(line -> line.replaceFirst(".*alertname=\"(.*?)\", instance=\"(.*?)\".*", "$1 $2"))
                .sorted()
                .toList();
    }

    private static String query(String expression) {
        return nodes.shell(OPS, "promtool query instant http://localhost:9090 \"" + expression + "\" || :");
    }

    private static String address(String host) {
        return nodes.host(host).address();
    }

    private static String quoted(String text) {
        return '"' + text.replace("\n", "\\n") + '"';
    }
}
