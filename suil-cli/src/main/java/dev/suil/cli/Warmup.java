package dev.suil.cli;

import dev.suil.Node;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.cli.demo.Demo;
import dev.suil.cli.demo.ExampleWorkspace;
import dev.suil.cli.process.ProcessContext;
import dev.suil.internal.workspace.FileTrees;
import dev.suil.internal.yaml.YamlWriter;
import dev.suil.ssh.internal.transport.mina.WarmupHost;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs the most common commands on an example workspace. The start script archives the classes that this loads, so that
 * later starts need not read them from jars.
 */
final class Warmup {

    private Warmup() {}

    public static void main(String[] args) throws IOException, GeneralSecurityException {
        Path scratch = Files.createTempDirectory("suil-rehearsal");
        try {
            Path workspace = ExampleWorkspace.copyTo(scratch.resolve("example"));
            knowOs(workspace);
            Map<String, String> env = new HashMap<>(System.getenv()); // as in a real launch
            env.keySet().removeIf(name -> name.startsWith("SUIL_") || name.startsWith("GIT_"));
            env.put("SUIL_CACHE_DIR", scratch.resolve("cache").toString());
            ProcessContext quiet = new ProcessContext(
                    InputStream.nullInputStream(),
                    OutputStream.nullOutputStream(),
                    OutputStream.nullOutputStream(),
                    env,
                    workspace,
                    false);
            for (String line : List.of(
                    "--version",
                    "--help",
                    "help file",
                    "confg",
                    "nodes",
                    "nodes --json",
                    "modules --json",
                    "config --all",
                    "config --node web-01.example.com --json",
                    "config --node nowhere.example.com",
                    "explain --all nginx",
                    "completion words -- config --node w",
                    "completion words -- config --all n",
                    "validate",
                    "test",
                    "apply --all")) {
                int ignored = Main.run(List.of(line.split(" ")), quiet);
            }
            PrintStream nowhere = new PrintStream(quiet.out(), false, StandardCharsets.UTF_8);
            Path fresh = ExampleWorkspace.copyTo(scratch.resolve("demo"));
            new Demo(fresh, arguments -> Main.run(arguments, quiet.in(fresh)), nowhere).run(scratch.resolve("host"));
            logIn(scratch, quiet);
            commonTypes(scratch.resolve("types"), quiet);
            readyModules(scratch.resolve("ready"), quiet);
        } finally {
            FileTrees.delete(scratch);
        }
    }

    /** Uses SSH, which the demo does not. The dry run fails after the login, because the host runs no command. */
    private static void logIn(Path scratch, ProcessContext quiet) throws IOException, GeneralSecurityException {
        Map<String, String> site = Map.of("folder", scratch.toString(), "notice", "");
        try (WarmupHost host = new WarmupHost(scratch)) {
            Files.writeString(
                    quiet.directory().resolve("data/nodes/ssh.example.com.yaml"),
                    YamlWriter.write(Map.of("role", "demo", "site", site, "deployment", host.deployment())));
            int ignored = Main.run(List.of("apply", "--node", "ssh.example.com", "--dry-run"), quiet);
        }
    }

    /** Plans types that the demo cannot apply to a folder. The dry run only reads this machine. */
    private static void commonTypes(Path workspace, ProcessContext quiet) throws IOException {
        write(workspace.resolve("data/common.yaml"), "deployment: {connector: local, sudo: false}");
        write(workspace.resolve("data/nodes/types.yaml"), "role: types");
        write(workspace.resolve("data/roles/types.yaml"), "modules: [types]");
        write(workspace.resolve("modules/types/module.yaml"), """
                resources:
                  - group: suil-rehearsal
                  - {user: suil-rehearsal, group: suil-rehearsal}
                  - {directory: /suil-rehearsal, owner: root, group: root, source: site}
                  - {line: /suil-rehearsal/lines, text: one, create: true}
                  - {cron: suil-rehearsal, user: suil-rehearsal, minute: "0", command: /bin/true}
                  - {directory: '%s', source: site, sync: true}
                """.formatted(
                        workspace.resolve("synced").toString().replace("'", "''")));
        write(workspace.resolve("synced/pages/0"), "other text\n");
        for (int page = 0; page < 30; page++) {
            write(workspace.resolve("modules/types/files/site/pages/" + page), "text\n");
        }
        knowOs(workspace);
        int ignored = Main.run(List.of("apply", "--all", "--dry-run"), quiet.in(workspace));
    }

    /** Most real workspaces use these modules, whose templates and types the example does not load. */
    private static void readyModules(Path workspace, ProcessContext quiet) throws IOException {
        write(workspace.resolve("data/common.yaml"), "deployment: {workspace: ready}");
        write(workspace.resolve("data/nodes/ready.yaml"), "role: ready");
        write(workspace.resolve("data/roles/ready.yaml"), "modules: [base, nginx]");
        write(workspace.resolve("modules.yaml"), "modules: {base: {builtin: true}, nginx: {builtin: true}}");
        knowOs(workspace);
        int ignored = Main.run(List.of("test"), quiet.in(workspace));
        diff(workspace, quiet.in(workspace));
    }

    /** Compares an edit with a commit. Without Git, only the classes of that command are missing. */
    private static void diff(Path workspace, ProcessContext quiet) throws IOException {
        Path role = workspace.resolve("data/roles/ready.yaml");
        write(role, "modules: [base, nginx]\nnginx: {sites: {a.example.com: {proxy: '127.0.0.1:1'}}}");
        write(workspace.resolve("data/nodes/unread.yaml"), "role: ready");
        try {
            for (String words :
                    List.of("init -q", "add -A", "-c user.name=suil -c user.email=suil@example.com commit -qm old")) {
                ProcessBuilder git = new ProcessBuilder(("git " + words).split(" ", -1)).directory(workspace.toFile());
                // Neither the user's repository nor their hooks and keys may take part.
                git.environment().keySet().removeIf(name -> !name.equals("PATH"));
                git.environment().put("GIT_CONFIG_NOSYSTEM", "1");
                git.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
                if (git.start().onExit().join().exitValue() != 0) {
                    return;
                }
            }
        } catch (IOException e) {
            return;
        }
        write(role, "modules: [base, nginx]\nnginx: {sites: {a.example.com: {proxy: '127.0.0.1:2'}}}");
        int ignored = Main.run(List.of("diff"), quiet);
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    /** Saves an OS for every node, because suil checks module declarations only for nodes with a known OS. */
    private static void knowOs(Path workspace) throws IOException {
        for (Node node : Suil.resolve(workspace, Run.all()).nodes()) {
            write(
                    workspace.resolve("facts/" + node.name() + "/suil.yaml"),
                    "{family: debian, release: '12', distribution: debian, codename: bookworm, arch: x86_64}");
        }
    }
}
