package dev.suil.bench;

import dev.suil.testkit.TestWorkspace;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Starts SSH nodes in this process and writes a workspace for them. One resource waits for all other nodes, so that an
 * apply works on all of them at the same time.
 */
final class SshFleet {

    /** How long to wait for more nodes, in half seconds. On an overloaded machine, some never arrive. */
    private static final int PATIENCE = 40;

    private SshFleet() {}

    /**
     * Writes the workspace and serves its nodes while the command runs. The arguments are
     * {@code FOLDER NODES COMMAND...}.
     */
    public static void main(String[] args) throws IOException {
        int count = Integer.parseInt(args[1]);
        Path meeting = Files.createTempDirectory("suil-meeting");
        Path gate = meeting.resolve("gate");
        run(List.of("mkfifo", gate.toString()));
        List<EmbeddedNode> nodes = new ArrayList<>();
        TestWorkspace workspace = TestWorkspace.empty()
                .common(
                        "deployment: {sudo: no, ssh_connect_timeout: 120}",
                        "phases:",
                        "  - {name: main, parallel: " + count + ", max_failures: " + count + "}")
                .role("app", "modules: [app]")
                .data("app", "app:", "  meeting: " + meeting)
                .module(
                        "app",
                        "module.yaml",
                        "resources:",
                        "  - file: \"{{ root }}/note\"",
                        "    content: \"{{ node.name }}\\n\"",
                        // waiting for a FIFO uses no processor time
                        "  - command: \"touch {{ meeting }}/{{ node.name }}; : <{{ meeting }}/gate; touch {{ root }}/met\"",
                        "    creates: \"{{ root }}/met\"");
        for (int i = 1; i <= count; i++) {
            EmbeddedNode node = EmbeddedNode.start();
            nodes.add(node);
            List<String> lines =
                    new ArrayList<>(List.of("role: app", "app: {root: " + node.root() + "}", "deployment:"));
            node.deployment().forEach((key, value) -> lines.add("  " + key + ": '" + value + "'"));
            String name = "node-%05d".formatted(i);
            workspace = workspace.node(name, lines.toArray(String[]::new)).knownOs(name, "debian", "12");
        }
        workspace.writeTo(Path.of(args[0]));
        System.out.println(count + " nodes are ready");
        Thread thread = new Thread(() -> open(meeting, count), "meeting");
        thread.setDaemon(true);
        thread.start();
        try {
            run(List.of(args).subList(2, args.length));
        } finally {
            for (EmbeddedNode node : nodes) {
                node.close();
            }
        }
    }

    private static void run(List<String> command) throws IOException {
        if (new ProcessBuilder(command).inheritIO().start().onExit().join().exitValue() != 0) {
            throw new IOException("failed: " + command);
        }
    }

    /** Opens the gate when all nodes have arrived or arrivals have stalled, and again for late arrivals. */
    private static void open(Path meeting, int count) {
        try {
            long before = 0;
            int same = 0;
            boolean met = false;
            while (true) {
                long here;
                try (Stream<Path> all = Files.list(meeting)) {
                    here = all.count() - 1; // do not count the gate
                }
                same = here == before ? same + 1 : 0;
                before = here;
                if (!met && (here == count || here > 0 && same > PATIENCE)) {
                    System.out.println(here + " nodes were active at the same time");
                    met = true;
                }
                if (met) {
                    Files.newOutputStream(meeting.resolve("gate")).close();
                }
                Thread.sleep(500);
            }
        } catch (IOException e) {
            System.out.println(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
