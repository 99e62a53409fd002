package dev.suil.bench;

import dev.suil.testkit.TestWorkspace;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts simulated hosts, and writes a workspace that gives each of them one file. */
final class ManyHosts {

    /**
     * Java starts its threads one at a time, and each host needs several for a login. With thousands of hosts in one
     * process, a host would wait for the others for longer than suil's timeout.
     */
    private static final int HOSTS_IN_A_PROCESS = 200;

    private ManyHosts() {}

    /** Serves the hosts while the command runs, and exits as it does. Arguments: {@code FOLDER HOSTS COMMAND...}. */
    public static void main(String[] args) throws IOException {
        Path folder = Path.of(args[0]).toAbsolutePath();
        int count = Integer.parseInt(args[1]);
        TestWorkspace.empty()
                .role("app", "modules: [app]")
                .module(
                        "app",
                        "module.yaml",
                        "resources:",
                        "  - file: \"{{ root }}/note\"",
                        "    content: \"{{ node.name }}\\n\"")
                .writeTo(folder);
        int processes = (count + HOSTS_IN_A_PROCESS - 1) / HOSTS_IN_A_PROCESS;
        List<Process> groups = new ArrayList<>();
        int status;
        try {
            for (int first = 1; first <= processes; first++) {
                groups.add(Group.start(folder, first, processes, count));
            }
            for (Process group : groups) {
                if (group.getInputStream().read() < 0) {
                    throw new IOException("the simulated hosts did not start");
                }
            }
            ProcessBuilder command = new ProcessBuilder(List.of(args).subList(2, args.length));
            status = command.inheritIO().start().onExit().join().exitValue();
        } finally {
            for (Process group : groups) {
                group.getOutputStream().close();
            }
            groups.forEach(group -> group.onExit().join());
        }
        System.exit(status);
    }

    /** A process that serves every n-th host. It prints a line when they are ready, and ends with its input. */
    static final class Group {

        private Group() {}

        static Process start(Path folder, int first, int step, int last) throws IOException {
            return new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-XX:+UseSerialGC",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Group.class.getName(),
                            folder.toString(),
                            String.valueOf(first),
                            String.valueOf(step),
                            String.valueOf(last))
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
        }

        /** Arguments: {@code FOLDER FIRST STEP LAST}. */
        public static void main(String[] args) throws IOException {
            List<EmbeddedNode> hosts = new ArrayList<>();
            TestWorkspace workspace = TestWorkspace.empty();
            try {
                for (int i = Integer.parseInt(args[1]);
                        i <= Integer.parseInt(args[3]);
                        i += Integer.parseInt(args[2])) {
                    EmbeddedNode host = EmbeddedNode.start();
                    hosts.add(host);
                    List<String> lines =
                            new ArrayList<>(List.of("role: app", "app: {root: " + host.root() + "}", "deployment:"));
                    host.deployment().forEach((key, value) -> lines.add("  " + key + ": '" + value + "'"));
                    String name = "node-%05d".formatted(i);
                    workspace =
                            workspace.node(name, lines.toArray(String[]::new)).knownOs(name, "debian", "12");
                }
                workspace.writeTo(Path.of(args[0]));
                System.out.println("ready");
                System.in.transferTo(OutputStream.nullOutputStream());
            } finally {
                for (EmbeddedNode host : hosts) {
                    host.close();
                }
            }
            System.exit(0);
        }
    }
}
