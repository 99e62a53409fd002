package dev.suil.cli.pruning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.BuiltSite;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.HeldSuil;
import dev.suil.cli.testing.RealNodes;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Releases of a built site with {@code directory} and {@code source}, while a client visits it. */
@Tag(Tier.SUBJECT)
@Tag(Subject.PRUNING)
@Needs(hosts = "web-01", packages = "curl nginx")
final class RealNodesCopiedSiteTest {

    private static final String HOST = "web-01.example.com";
    private static final int SCRIPTS = 24;

    enum Layout {
        ONE_FOLDER("{directory: /srv/www/current, source: dist, purge: yes, owner: www-data}"),
        SYNCED("{directory: /srv/www/current, source: dist, sync: yes, purge: yes, owner: www-data}"),
        FOLDER_FOR_EACH_RELEASE(
                "{directory: /srv/www/RELEASE, source: dist}, {link: /srv/www/current, target: /srv/www/RELEASE}");

        private final String items;

        Layout(String items) {
            this.items = items;
        }
    }

    private final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    Path scratch;

    private ExampleSite site;

    @BeforeEach
    void newHost() throws IOException {
        nodes.resetWith("curl nginx", HOST);
        site = ExampleSite.copy(Files.createDirectory(scratch.resolve("empty")), scratch, nodes.host(HOST))
                .web(nodes.host(HOST))
                .file("data/common.yaml", "deployment: {workspace: site}\n")
                .file("data/roles/web.yaml", "modules: [site]\n");
    }

    @ParameterizedTest
    @EnumSource
    void clientMissesNoFileInTenReleases(Layout layout) throws IOException {
        release(layout, 0, SCRIPTS);
        site.apply("--all");
        BuiltSite client = BuiltSite.visit(nodes, HOST);

        for (int release = 1; release <= 10; release++) {
            release(layout, release, SCRIPTS);
            site.apply("--all", "--prune");
            client.awaitVisitOf(release);
        }

        client.assertNothingWasMissing();
        assertThat(scripts()).isEqualTo(SCRIPTS);
    }

    @ParameterizedTest
    @EnumSource
    void clientMissesNoFileIfSuilIsKilledAndTheHostUndoesTheRelease(Layout layout) throws Exception {
        release(layout, 0, SCRIPTS);
        site.apply("--all");
        BuiltSite client = BuiltSite.visit(nodes, HOST);
        release(layout, 1, SCRIPTS);
        site.file("data/common.yaml", "deployment: {workspace: site, confirm: 5}\n");

        for (String operation : layout == Layout.SYNCED ? List.of("sync ") : List.of("write ", "remove /srv/www")) {
            nodes.shell(HOST, "rm -f /var/lib/suil/undone");
            killAt("\"operation\":\"" + operation);
            RealNodes.await(
                    "the undo",
                    () -> nodes.shell(HOST, "ls /var/lib/suil | grep '^undo' || :")
                            .equals("undone"));
            client.awaitVisitOf(0);
            assertThat(scripts()).isEqualTo(SCRIPTS);
        }
        site.file("data/common.yaml", "deployment: {workspace: site}\n").apply("--all", "--prune");
        client.awaitVisitOf(1);

        client.assertNothingWasMissing();
        assertThat(scripts()).isEqualTo(SCRIPTS);
    }

    @Test
    void pruningCostsAtMostTwiceTheProcessesOfWriting() throws IOException {
        site.file("data/common.yaml", "deployment: {workspace: site, prune: yes}\n")
                .file("modules/site/module.yaml", "resources: [{directory: /srv/www, source: dist}]\n")
                .file("modules/site/files/dist/kept", "");
        // Otherwise the time between two logins decides whether systemd starts the user's manager again.
        nodes.shell(HOST, "loginctl enable-linger deploy");
        site.apply("--all");
        for (int i = 0; i < 200; i++) {
            site.file("modules/site/files/dist/" + i + ".js", "// " + i);
        }
        int writing = site.processes(nodes, HOST);
        for (int i = 0; i < 200; i++) {
            Files.delete(site.folder().resolve("modules/site/files/dist/" + i + ".js"));
        }

        int pruning = site.processes(nodes, HOST);

        assertThat(scripts()).isZero();
        assertThat(pruning).isLessThanOrEqualTo(2 * writing);
    }

    @Test
    void syncNamesANewOwnerAndLeavesAMountAlone() {
        String item = "resources: [{directory: /srv/www, source: dist, sync: yes, purge: yes%s}]\n";
        site.file("modules/site/module.yaml", item.formatted("")).file("modules/site/files/dist/index.html", "a");
        site.apply("--all");
        nodes.shell(HOST, "mkdir /srv/www/cache && mount -t tmpfs tmpfs /srv/www/cache && touch /srv/www/cache/x");
        site.file("modules/site/module.yaml", item.formatted(", owner: www-data, group: www-data"));

        assertThat(site.apply("--all").all()).contains("1 with owner www-data and group www-data (index.html)");
        assertThat(nodes.shell(HOST, "cd /srv/www && stat -c %U:%G index.html cache/x | xargs"))
                .isEqualTo("www-data:www-data root:root");

        site.file("modules/site/files/dist/cache/x", "new");
        assertThat(site.suil().run(ExampleSite.applyArguments("--all")).all().replaceAll("\\s+", " "))
                .contains("/srv/www/cache is another file system", "take that folder out of the source");
        assertThat(nodes.shell(HOST, "wc -c </srv/www/cache/x")).isEqualTo("0");
    }

    private void release(Layout layout, int number, int scripts) throws IOException {
        site.file("modules/site/module.yaml", "resources: [" + layout.items.replace("RELEASE", "r" + number) + "]\n");
        BuiltSite.build(site.folder().resolve("modules/site/files/dist"), number, scripts);
    }

    private int scripts() {
        return Integer.parseInt(nodes.shell(HOST, "find /srv/www -name '*.js' | wc -l"));
    }

    private void killAt(String event) throws Exception {
        Process suil = HeldSuil.start(
                site.suil(),
                scratch.resolve("err"),
                event,
                0,
                ExampleSite.applyArguments("--all", "--prune", "--json"));
        try (BufferedReader out = suil.inputReader(StandardCharsets.UTF_8)) {
            for (String line = out.readLine(); !HeldSuil.HELD.equals(line); line = out.readLine()) {
                assertThat(line).as("suil reaches %s", event).isNotNull();
            }
        } finally {
            suil.destroyForcibly().waitFor();
        }
    }
}
