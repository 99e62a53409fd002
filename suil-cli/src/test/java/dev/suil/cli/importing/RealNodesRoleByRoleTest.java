package dev.suil.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A project of five roles leaves Ansible in five steps, on hosts that Ansible has built. */
@Tag(Tier.SUBJECT)
@Tag(Subject.DOCUMENTS)
@Needs(
        hosts = {"web-01", "web-02", "web-03"},
        programs = ReferenceAnsible.PROGRAM,
        packages = "curl nginx-light python3 python3-apt")
final class RealNodesRoleByRoleTest {

    private static final Path SOURCE = Path.of("src/test/resources/nodes/moving");
    private static final String WEB = "web-01.example.com";
    private static final String JUMP = "web-02.example.com";
    private static final String NEW = "web-03.example.com";

    private static final String STATE = """
            tail -v -n +1 /srv/moving/*; stat -c '%n %U %a' /srv/moving/*; getent group sudo
            curl -sk https://127.0.0.1/ https://127.0.0.1/app || true
            """;

    private final RealNodes nodes = RealNodes.of(WEB, JUMP, NEW);

    @TempDir
    Path scratch;

    private Path project;
    private SuilCommand suil;

    @Test
    void bothToolsShareTheHostsUntilTheLastRoleHasMoved() throws IOException {
        project = scratch.resolve("project");
        HostNetwork.run(new ProcessBuilder("cp", "-r", SOURCE.toString(), project.toString()));
        suil = ExampleSite.copy(
                        Files.createDirectory(scratch.resolve("empty")),
                        Files.createDirectory(scratch.resolve("run")),
                        nodes.host(WEB))
                .suil();
        Files.createDirectories(suil.folder());
        nodes.resetWith("curl python3-apt", WEB, JUMP, NEW);
        inventory("[web]\n" + line(WEB) + "[jump]\n" + line(JUMP));
        String playbook = Files.readString(project.resolve("site.yml"));
        play();

        for (String role : List.of("db", "app", "common", "certificate", "site")) {
            String summary = succeed(
                    "suil import ansible %1$s/hosts --playbook %1$s/site.yml --vault-password-file %1$s/password.txt --role %2$s"
                            .formatted(project, role));
            assertThat(summary).contains("complete: " + role).doesNotContain("Conflicts");
            // The guide keeps a role whose defaults or handlers the others need.
            String needed =
                    summary.contains("that the remaining roles") ? "    - {role: " + role + ", tags: never}\n" : "";
            Path site = project.resolve("site.yml");
            Files.writeString(site, Files.readString(site).replaceAll("    - \\{role: " + role + "\\b.*\n", needed));
            assertThat(succeed("suil apply --all --confirm")).as(role).contains("nothing to do");
            assertThat(play()).as(role).doesNotContainPattern("changed=[1-9]");
            succeed("suil apply --all --dry-run --detailed-exit-code");
        }
        assertThat(suil.folder().resolve("data/roles/web.yaml"))
                .content()
                .contains("modules: [vars, common, db, site, certificate, app]");
        assertThat(succeed("suil nodes --ansible")).contains("example.com").doesNotContain("changeme", "5432", "ann");
        assertThat(suil.line("suil validate --strict").all())
                .containsOnlyOnce("warning: ")
                .contains("db.db_password", "not encrypted");

        // A new list, and new hosts: one of a known role, and one of a new role.
        Files.writeString(
                project.resolve("site.yml"),
                playbook + "\n- {hosts: edge, become: yes, roles: [common], handlers: [*collect]}\n");
        Files.writeString(
                project.resolve("group_vars/all/main.yml"), "networks: [192.0.2.0/24]\n", StandardOpenOption.APPEND);
        Files.writeString(
                suil.folder().resolve("data/modules/vars.yaml"),
                "  networks: [192.0.2.0/24]\n",
                StandardOpenOption.APPEND);
        Files.writeString(suil.folder().resolve("data/roles/edge.yaml"), "modules: [common]\n");
        play();
        succeed("suil apply --all --dry-run --detailed-exit-code");
        for (String role : List.of("web", "edge")) {
            nodes.resetWith("curl python3-apt", NEW);
            inventory("[" + role + "]\n" + line(NEW));
            play();
            String wanted = nodes.shell(NEW, STATE);
            nodes.resetWith("curl python3-apt", NEW);
            Files.writeString(
                    suil.folder().resolve("data/nodes/" + NEW + ".yaml"),
                    "role: " + role + "\ndeployment: {ssh_host: "
                            + nodes.host(NEW).address() + "}\n");

            succeed("suil apply --node " + NEW + " --confirm");

            assertThat(nodes.shell(NEW, STATE))
                    .isEqualTo(wanted)
                    .contains(role.equals("web") ? "Hello from example.com" : "192.0.2.0/24 closed");
        }
    }

    private String line(String host) {
        return host + " ansible_host=" + nodes.host(host).address() + "\n";
    }

    private void inventory(String groups) throws IOException {
        RealNodes.Host host = nodes.host(WEB);
        Files.writeString(
                project.resolve("hosts"),
                groups + "[all:vars]\nansible_ssh_private_key_file=" + host.identityFile()
                        + "\nansible_ssh_common_args='-o UserKnownHostsFile=" + host.knownHosts() + "'\n");
    }

    private String play() {
        return ReferenceAnsible.play(project, scratch, nodes.host(WEB), "--vault-password-file", "password.txt");
    }

    private String succeed(String line) {
        SuilCommand.Result result = suil.line(line);
        assertThat(result.exit()).as("%s: %s", line, result.all()).isZero();
        return result.all();
    }
}
