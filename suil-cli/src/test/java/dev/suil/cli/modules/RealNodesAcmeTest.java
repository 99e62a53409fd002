package dev.suil.cli.modules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.Debs;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.types.TypeSteps;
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
import org.snakeyaml.engine.v2.nodes.Node;

/** A certificate from an authority, whose renewal has failed for a long time. */
@Tag(Tier.SUBJECT)
@Tag(Subject.MODULES)
@Needs(hosts = "web-03@trixie", packages = Debs.READY)
final class RealNodesAcmeTest {

    private static final String HOST = "web-03.example.com";
    private static final Path READY = Path.of("src/test/resources/nodes/ready");
    private static final String SERVED_IS_VALID = "openssl s_client -connect localhost:443 -servername www.example.com"
            + " </dev/null 2>/dev/null | openssl x509 -noout -checkend 2000000 >/dev/null && echo yes || echo no";

    private final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    private Path scratch;

    @Test
    void everyRunWarnsAndEveryApplyTriesToRenew() throws IOException {
        Map<String, Node> ready = TypeSteps.read(Files.readString(READY.resolve("nginx.yaml")));
        nodes.reset(HOST);
        nodes.shell(
                HOST,
                "apt-get -q update && apt-get -q -y install " + String.join(" ", TypeSteps.list(ready, "packages")));
        nodes.shell(HOST, "set -e\n" + TypeSteps.scalar(ready, "before"));
        ExampleSite site = ExampleSite.copy(READY.resolve("empty"), scratch, nodes.host(HOST))
                .file("modules.yaml", "modules: {nginx: {builtin: true}}\n")
                .file("data/roles/server.yaml", """
                        modules: [nginx]
                        nginx:
                          acme: {directory: "https://localhost:14000/dir", ca_file: /etc/pebble.pem}
                          sites:
                            www.example.com: {root: /srv/www, tls: acme}
                        """)
                .node(nodes.host(HOST), "server", "deploy");
        assertThat(site.apply("--all", "--dry-run").all()).doesNotContain("must be valid");
        assertThat(site.apply("--all").all()).doesNotContain("must be valid");

        // Without this file, dehydrated cannot reach the authority.
        nodes.shell(HOST, "mv /etc/pebble.pem /root");
        serveOneValidFor("-days 5");
        assertThat(site.apply("--all", "--dry-run").all()).containsIgnoringWhitespaces("but it expires on");
        serveOneValidFor("-not_before 20200101000000Z -not_after 20200102000000Z");
        assertThat(site.apply("--all", "--dry-run").all()).containsIgnoringWhitespaces("but it expired on");
        assertThat(site.apply("--all").all())
                .containsIgnoringWhitespaces("but it expired on")
                .containsPattern("optional resources? failed")
                .doesNotContain("nothing to do");
        assertThat(nodes.shell(HOST, SERVED_IS_VALID)).isEqualTo("no");

        nodes.shell(HOST, "mv /root/pebble.pem /etc");
        site.apply("--all");
        RealNodes.await(
                "the new certificate", () -> nodes.shell(HOST, SERVED_IS_VALID).equals("yes"));
        assertThat(site.apply("--all").all()).contains("nothing to do").doesNotContain("must be valid");

        for (String damage : List.of(
                "openssl req -x509 -key privkey.pem -subj /CN=other -days 90 | tee cert.pem >fullchain.pem",
                "openssl ecparam -genkey -name secp384r1 >privkey.pem")) {
            nodes.shell(HOST, "cd /var/lib/dehydrated/certs/www.example.com && " + damage);
            assertThat(site.apply("--all").all()).doesNotContain("nothing to do");
            assertThat(nodes.shell(HOST, """
                    nginx -t 2>/dev/null &&
                    openssl x509 -noout -checkhost www.example.com -in /var/lib/dehydrated/certs/www*/fullchain.pem
                    """)).contains("does match");
            assertThat(site.apply("--all").all()).contains("nothing to do");
        }
    }

    @Test
    void ownCertificateForOtherNamesGetsAWarning() {
        nodes.reset(HOST);
        String pair = nodes.shell(
                HOST,
                "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=a -addext subjectAltName=DNS:a.example.com"
                        + " -days 90 -keyout - 2>/dev/null");
        ExampleSite site = ExampleSite.copy(READY.resolve("empty"), scratch, nodes.host(HOST))
                .file("modules.yaml", "modules: {nginx: {builtin: true}}\n")
                .file("data/roles/server.yaml", """
                        modules: [nginx]
                        nginx:
                          sites:
                            a.example.com:
                              root: /srv/www
                              names: [b.example.com]
                              tls: {certificate: "%s", key: "%1$s"}
                        """.formatted(pair.replace("\n", "\\n")))
                .node(nodes.host(HOST), "server", "deploy");

        assertThat(site.apply("--all").all().replaceAll("\\s+", " "))
                .containsPattern("is for all its names.* b\\.example\\.com");
    }

    private void serveOneValidFor(String period) {
        nodes.shell(HOST, """
                set -e
                cd /var/lib/dehydrated/certs/www.example.com
                openssl x509 -in cert.pem -key privkey.pem -subj /CN=old %s -out /root/old.pem
                tee cert.pem fullchain.pem </root/old.pem
                systemctl restart nginx
                """.formatted(period));
    }
}
