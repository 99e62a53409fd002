package dev.suil.bench;

import dev.suil.testkit.TestWorkspace;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts simulated hosts in this process, and writes a workspace that gives each of them one file. */
final class ManyHosts {

    private ManyHosts() {}

    /** Serves the hosts while the command runs, and exits as it does. Arguments: {@code FOLDER HOSTS COMMAND...}. */
    public static void main(String[] args) throws IOException {
        Path folder = Path.of(args[0]).toAbsolutePath();
        int count = Integer.parseInt(args[1]);
        List<EmbeddedNode> hosts = new ArrayList<>();
        TestWorkspace workspace = TestWorkspace.empty()
                .role("app", "modules: [app]")
                .module(
                        "app",
                        "module.yaml",
                        "resources:",
                        "  - file: \"{{ root }}/note\"",
                        "    content: \"{{ node.name }}\\n\"");
        int status;
        try {
            for (int i = 1; i <= count; i++) {
                EmbeddedNode host = EmbeddedNode.start();
                hosts.add(host);
                List<String> lines =
                        new ArrayList<>(List.of("role: app", "app: {root: " + host.root() + "}", "deployment:"));
                host.deployment().forEach((key, value) -> lines.add("  " + key + ": '" + value + "'"));
                String name = "node-%05d".formatted(i);
                workspace = workspace.node(name, lines.toArray(String[]::new)).knownOs(name, "debian", "12");
            }
            workspace.writeTo(folder);
            ProcessBuilder command = new ProcessBuilder(List.of(args).subList(2, args.length));
            status = command.inheritIO().start().onExit().join().exitValue();
        } finally {
            for (EmbeddedNode host : hosts) {
                host.close();
            }
        }
        System.exit(status);
    }
}
