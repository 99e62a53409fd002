package dev.suil.cli.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.git.Repository;
import dev.suil.cli.testing.Debs;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.internal.secret.Age;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a stranger and a local user get from a host with ready modules. */
@Tag(Tier.SUBJECT)
@Tag(Subject.SECURITY)
@Needs(
        hosts = {"web-01", "web-02"},
        packages = Debs.READY)
final class RealNodesClosedModulesTest {

    private static final String HOST = "web-01.example.com";
    private static final String OTHER = "web-02.example.com";
    private static final String SECRET = "tr0ub4dor-planted";
    private static final String ALL = """
            modules: [base, app, haproxy, mariadb, nginx, postgresql, prometheus, redis, restic, unbound]
            users: {accounts: {deploy: {sudo: yes, keys: ["KEY"]}}}
            fail2ban: {settings: {cftoken: SECRET}}
            app:
              apps:
                echo:
                  version: "1"
                  url: file:///root/echo.tar
                  command: /usr/bin/socat TCP-LISTEN:8081,fork,reuseaddr EXEC:./echo
                  packages: [socat]
                  environment: {TOKEN: SECRET}
            nginx: {sites: {www.example.com: {proxy: 127.0.0.1:8081}}}
            haproxy:
              frontends: {www: {port: 8080, backend: echo}}
              backends: {echo: {servers: [echo 127.0.0.1:8081]}}
            postgresql:
              users: {shop: {password: SECRET}, other: {password: SECRET}, report: {password: SECRET, privileges: {shop: read}}}
              databases: {shop: {owner: shop}}
            mariadb: {users: {shop: {password: SECRET}}}
            redis: {password: SECRET, allow: [192.0.2.7]}
            restic: {repository: /var/backups/restic, password: SECRET}
            """;

    private final RealNodes nodes = RealNodes.of(HOST, OTHER);

    @TempDir
    Path scratch;

    private ExampleSite site;
    private String encrypted;

    @BeforeEach
    void createTheWorkspace() {
        nodes.resetWith("curl nmap", OTHER);
        nodes.reset(HOST);
        Age.NewKey key = Age.newKey();
        site = ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, nodes.host(HOST))
                .file("data/common.yaml", "{edition: 2, lookups: workspace, secret_syntax: yaml}\n")
                .file(".gitignore", ".env\n")
                .file(".env", "SUIL_AGE_KEY=" + key.identity() + "\nSUIL_AGE_RECIPIENT=" + key.recipient() + "\n")
                .node(nodes.host(HOST), "server", "deploy");
        encrypted = site.suil().run("encrypt", SECRET).out().strip();
    }

    private List<String> openPorts() {
        return nodes.shell(
                        OTHER,
                        "nmap -n -Pn -sS --open --min-rate 5000 --max-retries 1 -p 1-20000 "
                                + nodes.host(HOST).address() + " | sed -n 's,/tcp .*,,p'")
                .lines()
                .toList();
    }

    @Test
    void allModulesOpenOnlyTheirPortsAndShowNoSecret() throws IOException {
        nodes.shell(HOST, """
                cd /root; printf '%s\\n' '#!/bin/sh' 'printf "HTTP/1.0 200 OK\\r\\n\\r\\n"' "exec sed -u '/^.$/q'" >echo
                chmod +x echo; tar cf echo.tar echo""");
        String key = nodes.shell(HOST, "head -n 1 ~deploy/.ssh/authorized_keys");
        site.file("data/roles/server.yaml", ALL.replace("KEY", key).replace("SECRET", encrypted));

        String output = site.suil()
                        .run("apply", "--all", "--dry-run", "-v", "--out", "plan.json")
                        .all()
                + site.apply("--all", "-v").all()
                + site.suil().run("facts", "--all").all();

        assertThat(openPorts()).containsExactly("22", "80", "443", "8080");
        for (String port : List.of("80", "8080")) {
            assertThat(nodes.shell(
                            OTHER,
                            "curl -fsS -H 'Host: www.example.com' -H 'X-Forwarded-For: 198.51.100.9'"
                                    + " -H 'Forwarded: for=198.51.100.9' -H 'X-Forwarded-Host: 198.51.100.9'"
                                    + " -H 'X-Real-IP: 198.51.100.9' "
                                    + nodes.host(HOST).address() + ":" + port))
                    .contains(nodes.host(OTHER).address())
                    .doesNotContain("198.51.100.9");
        }
        assertThat(nodes.shell(HOST, """
                        cd /; for user in shop report other; do
                          PGPASSWORD=%s psql -h 127.0.0.1 -U $user -Atc 'SELECT user' shop 2>/dev/null || :
                        done""".formatted(SECRET)).lines()).containsExactly("shop", "report");
        // The pattern is not the secret, so that the search does not find itself.
        assertThat(nodes.shell(HOST, """
                        cd /; runuser -u nobody -- sh -c '
                          grep -rlsaD skip "tr0ub[4]dor" /etc /opt /run /srv /tmp /usr/local /var /home /proc/[0-9]*/cmdline /proc/[0-9]*/environ
                          { systemctl show "*"; journalctl -q
                            curl -s localhost:9090/api/v1/status/config localhost:9090/api/v1/status/flags localhost:8404 localhost:9100/metrics
                          } 2>&1 | grep "tr0ub[4]dor"; :'""")).isEmpty();
        assertThat(output).doesNotContain(SECRET);
        Repository repository = Repository.in(site.folder());
        repository.git("add", "-A");
        assertThat(repository.git("ls-files")).doesNotContain("facts.yaml", "record.json");
        try (Stream<Path> files = Files.walk(site.folder())) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(file -> assertThat(file)
                            .content(StandardCharsets.ISO_8859_1)
                            .doesNotContain(SECRET));
        }
    }

    @Test
    void withoutAFirewallOnlyTheClientsReachRedisAndTheMetrics() {
        String role = "modules: [redis, node-exporter%s]\nprometheus: {address: %s}\nredis: {password: " + encrypted
                + ", allow: [%2$s]}\n";
        // A setting is not the module.
        site.file("data/roles/server.yaml", role.formatted("", "192.0.2.7") + "firewall: {policy: reject}\n");
        site.apply("--all");
        assertThat(openPorts()).containsExactly("22");
        nodes.shell(HOST, "for step in start reload restart stop; do systemctl $step nftables; done");
        assertThat(openPorts()).containsExactly("22");
        nodes.reboot(HOST);
        assertThat(site.apply("--all").all()).contains("nothing to do");
        assertThat(openPorts()).containsExactly("22");

        site.file("data/roles/server.yaml", role.formatted("", nodes.host(OTHER).address()));
        site.apply("--all");
        assertThat(openPorts()).containsExactly("22", "6379", "9100");

        site.file(
                "data/roles/server.yaml",
                role.formatted(", firewall", "192.0.2.7") + "firewall: {open: {more: {ports: [9100]}}}\n");
        site.apply("--all");
        assertThat(openPorts()).containsExactly("22", "9100");
    }

    @Test
    void pruningUnloadsTheTables() {
        site.file(
                "data/roles/server.yaml",
                "modules: [redis, node-exporter]\nredis: {password: " + encrypted + ", allow: [192.0.2.7]}\n");
        site.apply("--all");
        site.file("data/roles/server.yaml", "modules: [m]\n").file("modules/m/module.yaml", "resources: []\n");

        String output = site.apply("--all", "--prune").all();

        assertThat(nodes.shell(HOST, "nft list tables")).as(output).doesNotContain("suil");
        assertThat(openPorts()).containsExactly("22");
    }

    @Test
    void prometheusWhoseAddressIsANameIsRefusedForOtherHostsOnly() throws IOException {
        site.file("data/roles/server.yaml", "modules: [node-exporter]\n")
                .file("data/roles/monitor.yaml", "modules: [prometheus, firewall]\n")
                .file("data/nodes/mon.example.com.yaml", "role: monitor\n");

        assertThat(site.suil().run("apply", "--node", HOST, "--confirm").all())
                .containsIgnoringWhitespaces("set prometheus.address");
        assertThat(nodes.shell(HOST, "ls /usr/bin")).doesNotContain("prometheus");
        Files.delete(site.folder().resolve("data/nodes/" + HOST + ".yaml"));
        assertThat(site.suil().run("validate").exit()).isZero();
    }
}
