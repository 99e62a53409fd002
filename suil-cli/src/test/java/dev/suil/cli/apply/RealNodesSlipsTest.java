package dev.suil.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.git.Repository;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What suil knows to be wrong in a workspace does not reach the host. A real client judges. */
@Tag(Tier.SUBJECT)
@Tag(Subject.APPLY)
@Needs(hosts = "web-01")
final class RealNodesSlipsTest {

    private static final String HOST = "web-01.example.com";
    private static final String ROLE = """
            modules: [firewall, nginx]
            firewall: {open: {http: {ports: 80}, office: {ports: 8080, from: [203.0.113.7]}}}
            nginx: {sites: {shop.example.com: {root: /srv/shop}}}
            """;

    private final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    Path scratch;

    @ParameterizedTest(name = "from suil init: {0}")
    @ValueSource(booleans = {true, false})
    void siteStaysUpAfterASlip(boolean init) throws IOException {
        nodes.resetWith("nginx nftables", HOST);
        nodes.shell(HOST, "mkdir /srv/shop; echo open >/srv/shop/index.html");
        ExampleSite site = site(init).file("data/roles/server.yaml", ROLE);
        if (!init) {
            site.file("modules.yaml", "modules: {firewall: {builtin: true}, nginx: {builtin: true}}\n");
        }
        assertThat(site.apply("--all").all()).doesNotContain("warning");
        String rules = nodes.shell(HOST, "nft -s list ruleset");

        for (String[] slip : new String[][] {{"firewall:", "firewal:"}, {"nginx:", "ngnix:"}}) {
            site.file("data/roles/server.yaml", ROLE.replace(slip[0], slip[1]));
            for (String command : new String[] {"validate", "apply --all --dry-run", "apply --all --confirm"}) {
                SuilCommand.Result result = site.suil().line("suil " + command);

                assertThat(result.exit()).as(result.all()).isEqualTo(3);
                assertThat(result.all()).contains("data/roles/server.yaml:", "did you mean");
            }
            assertThat(site.suil().line("suil config --all").exit()).isZero();
        }

        assertThat(nodes.shell(HOST, "nft -s list ruleset")).isEqualTo(rules);
        assertThat(nodes.outside(HOST, "curl -sS --noproxy '*' -H 'Host: shop.example.com' \"http://$ADDRESS/\""))
                .contains("open");
    }

    @Test
    void hostRefusesATagThatHasMoved() throws IOException {
        nodes.reset(HOST);
        Repository repository = Repository.in(scratch.resolve("motd"));
        String first = release(repository, "first", "v1");
        ExampleSite site = site(false).file("data/roles/server.yaml", "modules: [motd]\n");
        assertThat(apply(site, repository, "version: v1", "a").exit()).isZero();

        String moved = release(repository, "moved", "v1");
        SuilCommand.Result refused = apply(site, repository, "version: v1", "b");

        assertThat(refused.exit()).isNotZero();
        assertThat(refused.all()).contains("modules.yaml:", first, moved);
        assertThat(nodes.shell(HOST, "cat /srv/motd")).isEqualTo("first");

        release(repository, "second", "v2");
        assertThat(apply(site, repository, "version: v2", "b").exit()).isZero();
        assertThat(nodes.shell(HOST, "cat /srv/motd")).isEqualTo("second");
        assertThat(apply(site, repository, "version: v1", "b").all()).contains(first, moved);

        assertThat(apply(site, repository, "version: v1, commit: " + moved, "b").exit())
                .isZero();
        assertThat(nodes.shell(HOST, "cat /srv/motd")).isEqualTo("moved");
    }

    private static String release(Repository repository, String content, String tag) {
        return repository
                .file("module.yaml", "resources: [{file: /srv/motd, content: " + content + "}]\n")
                .release(tag);
    }

    private SuilCommand.Result apply(ExampleSite site, Repository repository, String version, String cache) {
        site.file("modules.yaml", "modules:\n  motd: {git: '" + repository.url() + "', " + version + "}\n");
        SuilCommand suil =
                site.suil().with("SUIL_CACHE_DIR", scratch.resolve(cache).toString());
        assertThat(suil.run("install").exit()).isZero();
        return suil.run(ExampleSite.applyArguments("--all"));
    }

    private ExampleSite site(boolean init) throws IOException {
        Path start = Files.createDirectory(scratch.resolve("start"));
        if (init) {
            assertThat(SuilCommand.in(start, scratch.resolve("home"))
                            .run("init")
                            .exit())
                    .isZero();
        } else {
            Files.writeString(Files.createDirectory(start.resolve("data")).resolve("common.yaml"), "{}\n");
        }
        return ExampleSite.copy(start, scratch, nodes.host(HOST)).node(nodes.host(HOST), "server", "deploy");
    }
}
