package dev.suil.cli.importing;

import static dev.suil.cli.importing.AnsibleTwins.ANSIBLE;
import static dev.suil.cli.importing.AnsibleTwins.SUIL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.ImportedModule;
import dev.suil.InventoryImport;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.HostNetwork;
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

/** Imports a project whose roles meet each point in which the two tools differ. Ansible builds the twin. */
@Tag(Tier.SUBJECT)
@Tag(Subject.DOCUMENTS)
@Needs(
        hosts = {"web-01", "web-02"},
        programs = "ansible-playbook",
        packages = "python3")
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
        Path workspace = Files.createDirectories(scratch.resolve("draft"));
        assertThat(InventoryImport.of(PROJECT.resolve("hosts"))
                        .withPlaybook(PROJECT.resolve("site.yml"))
                        .draftInto(workspace)
                        .modules())
                .flatMap(ImportedModule::gaps)
                .isEmpty();
        nodes.shell(ANSIBLE, "DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends python3");
        for (String host : List.of(ANSIBLE, SUIL)) {
            nodes.shell(host, "install -D -m 644 /dev/null /srv/imported/old-seed");
        }

        for (String colour : List.of("green", "blue")) {
            play(colour);
            site(workspace, SUIL, colour).apply("--all");

            assertThat(nodes.shell(SUIL, STATE)).contains("name = " + colour).isEqualTo(nodes.shell(ANSIBLE, STATE));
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

    private void play(String colour) {
        RealNodes.Host host = nodes.host(ANSIBLE);
        ProcessBuilder ansible = new ProcessBuilder(
                        "ansible-playbook",
                        "-i",
                        "hosts",
                        "--private-key",
                        host.identityFile(),
                        "-e",
                        "ansible_host=" + host.address() + " colour=" + colour,
                        "site.yml")
                .directory(PROJECT.toFile());
        ansible.environment()
                .putAll(Map.of(
                        "HOME",
                        scratch.toString(),
                        "LC_ALL",
                        "C.UTF-8",
                        "ANSIBLE_PIPELINING",
                        "1",
                        "ANSIBLE_SSH_ARGS",
                        "-F none -o ControlMaster=auto -o ControlPersist=10s -o UserKnownHostsFile="
                                + host.knownHosts()));
        HostNetwork.run(ansible);
    }

    private ExampleSite site(Path workspace, String name, String colour) throws IOException {
        return ExampleSite.copy(workspace, Files.createTempDirectory(scratch, "run"), nodes.host(name))
                .web(nodes.host(name), "vars: {colour: " + colour + "}");
    }
}
