package dev.suil.cli.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.secret.Age;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Secrets and rights that hide outside the file or account that the data names. The host's own programs judge. */
@Tag(Tier.SUBJECT)
@Tag(Subject.SECURITY)
@Needs(hosts = "web-01", packages = "curl git python3 sl wget")
final class RealNodesSideDoorsTest {

    private static final String HOST = "web-01.example.com";
    private static final String SECRET = "tr0ub4dor-planted";
    private static final String UNIT = "/etc/systemd/system/shop.service";
    private static final String SERVICE = "[Service]\\nExecStart=/bin/sleep infinity\\n";

    private final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    Path scratch;

    private ExampleSite site;

    @BeforeEach
    void createTheWorkspace() {
        nodes.resetWith("git python3", HOST);
        Age.NewKey key = Age.newKey();
        site = ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, nodes.host(HOST))
                .file("data/common.yaml", "{edition: 2, lookups: workspace, secret_syntax: yaml}\n")
                .file(".env", "SUIL_AGE_KEY=" + key.identity() + "\nSUIL_AGE_RECIPIENT=" + key.recipient() + "\n")
                .node(nodes.host(HOST), "server", "deploy");
        site.file(
                "data/roles/server.yaml",
                "modules: [m]\nm:\n  pw: " + site.suil().run("encrypt", SECRET).out());
    }

    private String apply(int exit, String... items) {
        return run(exit, "--confirm", items);
    }

    private String run(int exit, String options, String... items) {
        site.file(
                "modules/m/module.yaml",
                items.length == 0 ? "resources: []\n" : "resources:\n  - " + String.join("\n  - ", items) + "\n");
        SuilCommand.Result result = site.suil().line("suil apply --all " + options);
        assertThat(result.exit()).as(result.all()).isEqualTo(exit);
        return result.all().replaceAll("\\s+", " ");
    }

    private String shownToNobody() {
        return nodes.shell(HOST, "cd /; runuser -u nobody -- systemctl show shop");
    }

    private static String unit(String lines, String more) {
        return "{file: " + UNIT + ", content: \"" + SERVICE + lines + "\\n\"" + more + "}";
    }

    @Test
    void unitGetsNoSecretWhateverItsMode() {
        String secret = "Environment=PW={{ pw }}";
        for (String mode : List.of("", ", mode: '0600'", ", optional: yes")) {
            assertThat(apply(1, "{file: /etc/first, content: a}", unit(secret, mode)))
                    .contains("systemctl show", "EnvironmentFile=");
        }
        assertThat(apply(
                        1,
                        "{command: 'echo [Service] >" + UNIT + "', creates: " + UNIT + "}",
                        "{line: " + UNIT + ", match: ^Environment=, text: '" + secret + "'}"))
                .contains("systemctl show");
        assertThat(nodes.shell(HOST, "ls /etc /etc/systemd/system")).doesNotContain("first", "shop");

        String plain = unit("EnvironmentFile=" + UNIT + ".d/env", "");
        apply(
                0,
                "directory: " + UNIT + ".d",
                "{file: " + UNIT + ".d/env, content: 'PW={{ pw }}'}",
                plain,
                "{service: shop, running: yes}");
        assertThat(nodes.shell(HOST, "cat /proc/$(systemctl show -P MainPID shop)/environ"))
                .contains(SECRET);
        assertThat(shownToNobody()).contains("EnvironmentFiles").doesNotContain(SECRET);

        assertThat(apply(1, "{line: " + UNIT + ", match: ^Environment=, text: '" + secret + "'}"))
                .contains("systemctl show");
        assertThat(apply(1, "{file: " + UNIT + ".d/pw.conf, content: \"[Service]\\n" + secret + "\\n\"}"))
                .contains("systemctl show");
        assertThat(shownToNobody()).doesNotContain(SECRET);
    }

    @Test
    void secretThatAUnitHasAlreadyBlocksNothingAndFails() {
        String secret = "Environment=PW={{ pw }}";
        apply(0, unit(secret, ", mode: '0600'") + "  # not a typo: shop.service");
        assertThat(shownToNobody()).contains(SECRET);

        assertThat(apply(1, unit(secret + "\\nNice=5", ", mode: '0600'"))).contains("systemctl show");
        assertThat(shownToNobody()).contains("Nice=5");

        apply(0, unit(secret, ", mode: '0644'"));

        apply(0, unit(secret, ", absent: '{{ pw is defined }}'"));
        assertThat(shownToNobody()).doesNotContain(SECRET);
    }

    @Test
    void appTakesASecretOnlyInItsEnvironment() {
        String role = "modules: [app, m]\napp: {apps: {shop: {version: '1', url: 'file:///a.tar', %s}}}";
        String secret = site.suil().run("encrypt", SECRET).out().strip();
        nodes.shell(HOST, "tar cf /a.tar -C /etc hostname");

        site.file("data/roles/server.yaml", role.formatted("command: " + secret));
        assertThat(run(1, "--dry-run")).contains("put the secret into 'environment'");

        site.file("data/roles/server.yaml", role.formatted("command: bin/shop, environment: {PW: " + secret + "}"));
        run(0, "--dry-run");
    }

    @Test
    void loginOfARepositoryIsStoredNowhere() {
        nodes.shell(HOST, """
                cd /root; git init -q work; echo hello >work/page; git -C work add page
                git -C work -c user.name=a -c user.email=a@example.com commit -qm first
                git clone -q --bare work app.git; git -C app.git update-server-info
                cat >server.py <<'END'
                import base64, http.server
                class Handler(http.server.SimpleHTTPRequestHandler):
                    def do_GET(self):
                        if self.headers["Authorization"] == "Basic " + base64.b64encode(b"ci:%s").decode():
                            return super().do_GET()
                        self.send_response(401)
                        self.send_header("WWW-Authenticate", "Basic realm=git")
                        self.end_headers()
                http.server.HTTPServer(("127.0.0.1", 8099), Handler).serve_forever()
                END
                systemd-run -q --working-directory=/root python3 server.py""".formatted(SECRET));
        RealNodes.await(
                "the server", () -> nodes.shell(HOST, "cat /proc/net/tcp").contains(":1FA3"));
        String item = "{git: /srv/app, repository: 'http://ci:{{ pw }}@127.0.0.1:8099/app.git', update: no}";

        assertThat(apply(0, item)).doesNotContain(SECRET);

        assertThat(nodes.shell(HOST, "cat /srv/app/page")).isEqualTo("hello");
        assertThat(nodes.shell(HOST, "grep -rl tr0ub4dor /srv /var/lib/suil || :"))
                .isEmpty();
        assertThat(apply(0, item)).contains("nothing to do");
    }

    @ParameterizedTest
    @ValueSource(strings = {"curl", "wget"})
    void loginOfAProbeOrAChecksumListIsInNoArgument(String program) {
        nodes.resetWith("python3 " + program, HOST);
        nodes.shell(HOST, """
                cd /root; echo hello >page; sha512sum page >sums; : >arguments
                [ %s = curl ] || rm -f /usr/bin/curl
                cat >server.py <<'END'
                import base64, http.server, os
                class Handler(http.server.SimpleHTTPRequestHandler):
                    def do_GET(self):
                        os.system("cat /proc/[0-9]*/cmdline >>arguments")
                        if self.headers["Authorization"] == "Basic " + base64.b64encode(b"ci:%s").decode():
                            return super().do_GET()
                        self.send_response(401)
                        self.send_header("WWW-Authenticate", "Basic realm=files")
                        self.end_headers()
                http.server.HTTPServer(("127.0.0.1", 8099), Handler).serve_forever()
                END
                systemd-run -q --working-directory=/root python3 server.py""".formatted(program, SECRET));
        RealNodes.await(
                "the server", () -> nodes.shell(HOST, "cat /proc/net/tcp").contains(":1FA3"));
        String site = "http://ci:" + SECRET + "@127.0.0.1:8099/";
        String[] items = {
            "{file: /srv/page, url: '" + site + "page', checksum: 'sha512:" + site + "sums'}",
            "{http: '" + site + "page', contains: hello, timeout: 5}"
        };

        apply(0, items);

        assertThat(apply(0, items)).contains("nothing to do");
        assertThat(apply(1, "{http: '" + site + "gone', timeout: 1}")).contains("it answers with 404");
        assertThat(nodes.shell(HOST, "cat /srv/page; tr '\\0' ' ' </root/arguments"))
                .contains("hello", program)
                .doesNotContain(SECRET);
    }

    @Test
    void dropInOfSshdGoesWholeAndNeedsConsentIfItRestricts() {
        String setting = "sshd -T | grep -iE '^(permituserenvironment|denyusers) ' | sort";
        apply(
                0,
                "{file: /etc/ssh/sshd_config.d/open.conf, content: \"PermitUserEnvironment yes\\n\"}",
                "{file: /etc/ssh/sshd_config.d/closed.conf, content: \"DenyUsers ann\\n\"}");

        apply(0);
        assertThat(nodes.shell(HOST, setting)).contains("denyusers ann");

        assertThat(run(0, "--confirm --prune")).contains("Risks");
        assertThat(nodes.shell(HOST, setting)).isEqualTo("permituserenvironment no");
    }

    @Test
    void deletedHoldAndWriteAccessForAllAreLeftovers() {
        apply(0, "{package: sl, hold: yes}", "{file: /etc/shared, content: a, mode: '0666'}");

        run(0, "--confirm --prune", "package: sl", "{file: /etc/shared, content: a}");

        assertThat(nodes.shell(HOST, "apt-mark showhold; find /etc/shared -perm -002"))
                .isEmpty();
        assertThat(nodes.shell(HOST, "ls /usr/games")).contains("sl");
    }

    @Test
    void newUserGetsALockedHomeButNoFolderOfRoot() {
        nodes.shell(HOST, "for d in /home/ann /home/borg /srv/vault; do mkdir -m 700 $d; touch $d/notes; done");

        apply(0, "user: ann", "{user: borg, system: yes}", "{user: vault, home: /srv/vault}");

        assertThat(nodes.shell(HOST, "stat -c %U /home/ann/notes /home/borg /srv/vault /srv/vault/notes | xargs"))
                .isEqualTo("ann root root root");
    }

    @Test
    void administratorOfAGroupCannotJoinItAgain() {
        nodes.shell(HOST, "useradd -m ann; useradd -m bob; groupadd ops; gpasswd -A bob -M ann,bob ops");

        apply(0, "{group: ops, members: [ann]}");

        assertThat(nodes.shell(HOST, "cd /; runuser -u bob -- gpasswd -a bob ops >/dev/null 2>&1; id -nG bob"))
                .isEqualTo("bob");
    }

    @Test
    void personWithoutSudoWhoKeepsItFailsTheNodeAfterAllElse() {
        nodes.shell(HOST, "useradd -m bob; echo 'bob ALL=(ALL) NOPASSWD:ALL' >/etc/sudoers.d/90-cloud-init-users");
        site.file("data/roles/server.yaml", "modules: [users, m]\nusers: {accounts: {bob: {sudo: no, keys: []}}}\n");

        assertThat(apply(1, "{file: /etc/later, content: a}")).contains("90-cloud-init-users");
        assertThat(nodes.shell(HOST, "cat /etc/later")).isEqualTo("a");

        nodes.shell(HOST, "rm /etc/sudoers.d/90-cloud-init-users");
        apply(0, "{file: /etc/later, content: a}");
    }
}
