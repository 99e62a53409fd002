package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.suil.cli.git.Repository;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.secret.Age;
import dev.suil.testkit.TestWorkspace;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A workspace with everything that the examples mention: a role {@code web} with two hosts, which are folders, a module
 * {@code nginx}, a secret, an export, keys, an Ansible inventory, and two failed runs. The reason for their failure no
 * longer exists.
 *
 * @param suil the command in that workspace
 * @param scratch the parent folder of the workspace
 */
public record ExampleWorld(SuilCommand suil, Path scratch, List<EmbeddedNode> hosts) implements AutoCloseable {

    public static ExampleWorld in(Path scratch) throws Exception {
        Age.NewKey key = Age.newKey();
        SuilCommand suil = SuilCommand.in(Files.createDirectory(scratch.resolve("workspace")), scratch.resolve("home"))
                .with(Map.of(
                        "SUIL_AGE_KEY",
                        key.identity(),
                        "SUIL_AGE_RECIPIENT",
                        key.recipient(),
                        "EDITOR",
                        "true",
                        "VISUAL",
                        ""));
        List<EmbeddedNode> hosts = new ArrayList<>();
        TestWorkspace workspace =
                workspace(suil.run("encrypt", "tr0ub4dor").out().strip());
        for (String name : List.of("web-01", "web-02")) {
            Path root = Files.createDirectories(scratch.resolve(name));
            EmbeddedNode host = EmbeddedNode.builder()
                    .root(root)
                    .environment("PATH", programs(scratch) + ":/usr/sbin:/usr/bin:/sbin:/bin")
                    .start();
            hosts.add(host);
            List<String> lines = new ArrayList<>(
                    List.of("role: web", "labels: {ring: canary}", "nginx: {root: " + root + "}", "deployment:"));
            host.deployment().forEach((field, value) -> lines.add("  " + field + ": " + value));
            lines.add("  ssh_config_file: /dev/null");
            workspace = workspace.node(name + ".example.com", lines.toArray(String[]::new));
        }
        workspace.writeTo(suil.folder());
        for (int i = 0; i < 2; i++) {
            SuilCommand.Result failed = suil.run("apply", "--all", "--confirm");
            assertThat(failed.exit()).as(failed.all()).isEqualTo(1);
        }
        Files.createFile(scratch.resolve("web-01/fixed"));
        Files.createFile(scratch.resolve("web-02/fixed"));
        return new ExampleWorld(suil, scratch, hosts);
    }

    /** Gives the workspace the job or the revisions that an example names. */
    void prepareFor(String line) throws IOException {
        if (line.contains("--job reboot")) {
            // The hosts are folders of this machine, so the job must not reboot them.
            Path job = Files.createDirectories(suil.folder().resolve("modules/reboot"));
            Files.writeString(job.resolve("module.yaml"), "resources: []\n");
        }
        if (line.startsWith("suil diff")) {
            assumeTrue(suil.shell("git --version").exit() == 0, "git is not installed");
            Repository repository = Repository.in(suil.folder());
            for (String tag : List.of("v1", "v2")) {
                repository.file("modules/nginx/templates/nginx.conf", tag).commit();
                repository.git("tag", tag);
            }
        }
    }

    /** Skips the test if the command needs more than this machine offers. */
    static void assumeCanRun(String line) {
        assumeTrue(
                !line.startsWith("suil import host") || Files.isWritable(Path.of("/var/lib/dpkg")),
                "the hosts are folders of this machine, so the import needs root on Debian");
    }

    /** Programs that hosts have, but that may be missing or forbidden on the machine that runs the tests. */
    private static Path programs(Path scratch) throws IOException {
        Path folder = Files.createDirectories(scratch.resolve("programs"));
        program(folder.resolve("journalctl"), "echo 'nginx: started'");
        // Only root can become another user. Here, the command runs as the user that runs the tests.
        program(folder.resolve("runuser"), "[ \"$1 $2 $3\" = '-s /bin/sh --session-command' ] && exec sh -c \"$4\"");
        return folder;
    }

    private static void program(Path file, String script) throws IOException {
        Files.writeString(file, "#!/bin/sh\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private static TestWorkspace workspace(String secret) {
        return TestWorkspace.empty()
                .common("exports:", "  addresses: '[.nodes[].name]'")
                .role("web", "modules: [nginx]", "nginx:", "  port: 8080", "  password: " + secret)
                .module(
                        "nginx",
                        "module.yaml",
                        "resources:",
                        "  - file: '{{ root }}/port'",
                        "    content: '{{ port }} {{ password }}'",
                        "  - command: test -e {{ root }}/fixed && touch {{ root }}/done",
                        "    creates: '{{ root }}/done'")
                .module("nginx", "templates/nginx.conf", "listen {{ port }};")
                .module(
                        "nginx",
                        "tests/main.yaml",
                        "a new node gets the port:",
                        "  config: {root: /srv, port: 80, password: x}",
                        "  want: {}")
                .file("modules.yaml", "modules:", "  nginx: {}")
                .file("password.txt", "tr0ub4dor")
                .file("site.yml", "- hosts: db", "  become: true", "  tasks:", "    - apt: {name: postgresql}")
                .file("hosts.ini", "[db]", "db-01.example.com");
    }

    @Override
    public void close() throws IOException {
        for (EmbeddedNode host : hosts) {
            host.close();
        }
    }
}
