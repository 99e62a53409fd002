package dev.suil.cli.modules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.Debs;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.cli.types.TypeSteps;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.nodes.Node;

/** Certificates of nginx that cannot be had, or that clients would refuse. */
@Tag(Tier.SUBJECT)
@Tag(Subject.MODULES)
@Needs(hosts = "web-03@trixie", packages = Debs.READY)
final class RealNodesAcmeTest {

    private static final String HOST = "web-03.example.com";
    private static final Path READY = Path.of("src/test/resources/nodes/ready");
    private static final String SERVED_IS_VALID = "openssl s_client -connect localhost:443 -servername www.example.com"
            + " </dev/null 2>/dev/null | openssl x509 -noout -checkend 2000000 >/dev/null && echo yes || echo no";

    private final RealNodes nodes = RealNodes.of(HOST);

    private ExampleSite site;

    @BeforeEach
    void site(@TempDir Path scratch) {
        site = ExampleSite.copy(READY.resolve("empty"), scratch, nodes.host(HOST))
                .file("modules.yaml", "modules: {nginx: {builtin: true}}\n")
                .node(nodes.host(HOST), "server", "deploy");
    }

    @Test
    void everyRunWarnsAndEveryApplyTriesToRenew() throws IOException {
        startAuthority();
        withSites("www.example.com: {root: /srv/www, tls: acme}");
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
    void siteThatWorksStaysIfItsFirstCertificateFails() throws IOException {
        startAuthority();
        String plain = "www.example.com: {redirect: 'http://old.example.com'}";
        String encrypted = plain.replace("}", ", tls: acme}");
        String goesTo = "curl -sS -o /dev/null -w '%{redirect_url}' http://www.example.com/";
        withSites(plain).apply("--all");

        nodes.shell(HOST, "mv /etc/pebble.pem /root");
        assertThat(refused(encrypted)).contains("reach the certificate authority");
        assertThat(nodes.shell(HOST, goesTo)).isEqualTo("http://old.example.com/");

        // The authority answers, but cannot fetch the challenge.
        nodes.shell(HOST, "mv /root/pebble.pem /etc");
        nodes.shell(HOST, "chmod 700 /var/lib/dehydrated/acme-challenges");
        assertThat(refused(encrypted)).contains("the first certificate of www.example.com", "rolled back");
        RealNodes.await("the old site", () -> nodes.shell(HOST, goesTo).equals("http://old.example.com/"));

        // A new site has nothing to lose, also in the next apply.
        for (int apply = 0; apply < 2; apply++) {
            assertThat(withSites(plain, "shop.example.com: {root: /srv/www, tls: acme}")
                            .apply("--all")
                            .all())
                    .containsPattern("optional resources? failed");
        }

        nodes.shell(HOST, "chmod 755 /var/lib/dehydrated/acme-challenges");
        withSites(encrypted).apply("--all");
        RealNodes.await("the certificate", () -> nodes.shell(HOST, """
                curl -fsS --cacert /etc/pebble.pem https://localhost:15000/roots/0 >/root/authority.pem
                curl -sI --cacert /root/authority.pem https://www.example.com/ || :""").contains(" 301"));
        assertThat(site.apply("--all").all()).contains("nothing to do").doesNotContain("warning");
    }

    @Test
    void ownCertificateThatClientsWouldRefuseIsNotInstalled() {
        nodes.resetWith("curl openssl", HOST);
        String good = pair("*.example.com", "-days 90");
        withSites(own(good, "b.example.com, 192.0.2.1")).apply("--all");
        String state = "sha256sum /etc/nginx/nginx.conf /etc/nginx/tls/*";
        String before = nodes.shell(HOST, state);

        String expired = pair("*.example.com", "-not_before 20200101000000Z -not_after 20200102000000Z");
        Map.of(
                        own(expired, ""), "expired on Jan 2",
                        own(pair("*.example.com", "-not_before 21000101000000Z -not_after 21000102000000Z"), ""),
                                "valid only from",
                        own(pair("other.example.com", "-days 90"), ""), "is not for a.example.com",
                        own(good, "example.org"), "is not for example.org",
                        own(good, "").replace("{root:", "{settings: {charset: 'utf-8 #8'}, root:"),
                                "the rest of charset")
                .forEach((data, reason) -> {
                    SuilCommand.Result dry = withSites(data).suil().run("apply", "--all", "--dry-run");
                    assertThat(dry.exit()).as(dry.all()).isEqualTo(1);
                    assertThat(dry.all()).containsIgnoringWhitespaces(reason);
                    assertThat(refused(data)).containsIgnoringWhitespaces(reason);
                    assertThat(nodes.shell(HOST, state)).isEqualTo(before);
                });

        // What the host has already blocks no other change.
        nodes.shell(
                HOST,
                "cat >/etc/nginx/tls/a.example.com.crt <<'END'\n" + expired + "\nEND\n"
                        + "sed -i 's/b.example.com 192/example.org 192/' /etc/nginx/nginx.conf");
        assertThat(withSites(own(expired, "example.org"), "c.example.com: {root: /srv/www}")
                        .apply("--all")
                        .all())
                .containsIgnoringWhitespaces("but it expired on")
                .contains("is for all its names");
    }

    private void startAuthority() throws IOException {
        Map<String, Node> ready = TypeSteps.read(Files.readString(READY.resolve("nginx.yaml")));
        nodes.resetWith(String.join(" ", TypeSteps.list(ready, "packages")), HOST);
        nodes.shell(HOST, "set -e\n" + TypeSteps.scalar(ready, "before"));
    }

    private ExampleSite withSites(String... sites) {
        return site.file("data/roles/server.yaml", """
                modules: [nginx]
                nginx:
                  acme: {directory: "https://localhost:14000/dir", ca_file: /etc/pebble.pem}
                  sites: {%s}
                """.formatted(String.join(", ", sites)));
    }

    private String refused(String sites) {
        SuilCommand.Result result = withSites(sites).suil().run(ExampleSite.applyArguments("--all"));
        assertThat(result.exit()).as(result.all()).isEqualTo(1);
        return result.all();
    }

    /** A key and its certificate. */
    private String pair(String name, String period) {
        return nodes.shell(
                HOST,
                "openssl req -x509 -newkey ed25519 -nodes -subj /CN=a -addext 'subjectAltName=DNS:%s' %s -keyout - 2>/dev/null"
                        .formatted(name, period));
    }

    private static String own(String pair, String names) {
        return "a.example.com: {root: /srv/www, names: [%s], tls: {certificate: \"%s\", key: \"%2$s\"}}"
                .formatted(names, pair.replace("\n", "\\n"));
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
