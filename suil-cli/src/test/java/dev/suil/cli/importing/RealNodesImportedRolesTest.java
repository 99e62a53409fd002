package dev.suil.cli.importing;

import static dev.suil.cli.importing.AnsibleTwins.ANSIBLE;
import static dev.suil.cli.importing.AnsibleTwins.SUIL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.ImportedInventory;
import dev.suil.InventoryImport;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports a project whose roles meet each point in which the two tools differ. Ansible builds the twin. */
@Tag(Tier.SUBJECT)
@Tag(Subject.DOCUMENTS)
@Needs(
        hosts = {"web-01", "web-02"},
        programs = ReferenceAnsible.PROGRAM,
        packages = AnsibleTwins.PACKAGES + " python3-debian unzip")
final class RealNodesImportedRolesTest {

    private static final Path PROJECT =
            Path.of("src/test/resources/nodes/imported").toAbsolutePath();

    private static final String STATE = """
            find /srv/imported /home/deploy/who -printf '%p %u:%g %m %l\\n' | sort
            find /srv/imported /home/deploy/who -type f ! -name '.*' | sort | xargs -d '\\n' tail -v -n +1
            id -Gn shop
            { cat /etc/cron.d/*; crontab -l -u shop 2>/dev/null | sed 's# /bin# shop /bin#'; } | grep /bin/echo | sort
            """;

    private final RealNodes nodes = RealNodes.of(ANSIBLE, SUIL);

    @TempDir
    Path scratch;

    @Test
    void draftBuildsTheSameHostAndLeavesAnsiblesAlone() throws IOException {
        nodes.shell(ANSIBLE, "DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends python3");
        for (String host : List.of(ANSIBLE, SUIL)) {
            nodes.shell(host, "install -D -m 644 /dev/null /srv/imported/old-seed");
        }
        compare(PROJECT, STATE);
    }

    @Test
    void downloadsAnswersAndGrantsAreAnsibles() throws IOException {
        Path project = PROJECT.resolveSibling("imported-rules");
        for (String host : List.of(ANSIBLE, SUIL)) {
            nodes.resetWith("acl busybox curl postgresql python3-apt python3-debian python3-psycopg2", host);
            nodes.copy(host, PROJECT.resolveSibling("pairs/before.bash"), "/root/functions");
            nodes.copy(host, project.resolve("before.bash"), "/root/before");
            nodes.shell(
                    host,
                    "cat /root/functions /root/before >/root/both; bash /root/both >/root/log 2>&1 || ! tail /root/log");
        }
        compare(project, Files.readString(project.resolve("state.bash")));
    }

    private void compare(Path project, String state) throws IOException {
        Path workspace = Files.createDirectories(scratch.resolve("draft"));
        ImportedInventory result = InventoryImport.of(project.resolve("hosts"))
                .withPlaybook(project.resolve("site.yml"))
                .rolesInto(workspace);
        assertThat(result.modules()).flatMap(result::gaps).isEmpty();
        for (String colour : List.of("green", "blue")) {
            play(project, colour);
            site(workspace, SUIL, colour).apply("--all");
            assertThat(nodes.shell(SUIL, state)).contains("name = " + colour).isEqualTo(nodes.shell(ANSIBLE, state));
            for (String host : List.of(ANSIBLE, SUIL)) {
                SuilCommand.Result plan = site(workspace, host, colour).suil().line("suil apply --all --dry-run");
                assertThat(plan.all()).as(host).contains("nothing to do");
            }
        }
    }

    @Test
    void gapStopsTheNodeBeforeItsFirstChange() throws IOException {
        AnsiblePair.write(scratch.resolve("project/hosts"), "[web]\n" + SUIL + "\n");
        AnsiblePair.write(
                scratch.resolve("project/site.yml"),
                "- {hosts: web, pre_tasks: [{command: touch /srv/early creates=/srv/early}], tasks: [{pip: name=a}]}\n");
        Path workspace = Files.createDirectories(scratch.resolve("draft"));
        InventoryImport.of(scratch.resolve("project/hosts"))
                .withPlaybook(scratch.resolve("project/site.yml"))
                .into(workspace);

        SuilCommand.Result result = site(workspace, SUIL, "green").suil().line("suil apply --all --confirm");

        assertThat(result.exit()).isOne();
        assertThat(result.all()).contains("gap at ../project/site.yml:1");
        assertThat(nodes.shell(SUIL, "ls /srv")).doesNotContain("early");
    }

    private void play(Path project, String colour) {
        RealNodes.Host host = nodes.host(ANSIBLE);
        ReferenceAnsible.play(project, scratch, host, "-e", "ansible_host=" + host.address() + " colour=" + colour);
    }

    private ExampleSite site(Path workspace, String name, String colour) throws IOException {
        return ExampleSite.copy(workspace, Files.createTempDirectory(scratch, "run"), nodes.host(name))
                .web(nodes.host(name), "vars: {colour: " + colour + "}");
    }
}
