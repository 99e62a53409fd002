package dev.suil.cli.demo;

import dev.suil.cli.process.ExitCode;
import dev.suil.internal.host.LinuxTools;
import dev.suil.internal.support.text.Messages;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;

/** The steps of the demo. They run real commands on the example workspace and print each one. */
public final class Demo {

    /** The variable that names the folder in which a host keeps its state and its lock. */
    static final String STATE = "SUIL_NODE_STATE";

    private static final String NODE = "demo.example.com";
    private static final Path NODE_FILE = Path.of("data", "nodes", NODE + ".yaml");
    private static final Path WEB_FILE = NODE_FILE.resolveSibling("web-01.example.com.yaml");
    private static final String ADDRESS = "192.0.2.12";
    private static final String OTHER_ADDRESS = "192.0.2.99";
    private static final String WRITTEN_ROOT = "/tmp/suil-demo";
    private static final String ROLE = "role: demo\n";
    private static final String LOCAL = "deployment: {connector: local}\n";
    private static final String NOTICE = "This host is a folder.";
    private static final String OTHER_NOTICE = "This host is still a folder.";

    private final Path workspace;

    /** Runs a suil command, and returns its exit code. */
    private final ToIntFunction<List<String>> commands;

    private final PrintStream out;

    /**
     * @param workspace a copy of the example workspace
     * @param out prints each command before it runs
     */
    public Demo(Path workspace, ToIntFunction<List<String>> commands, PrintStream out) {
        this.workspace = workspace;
        this.commands = commands;
        this.out = out;
    }

    /**
     * Runs all steps in order. Stops at the first step that fails, and returns its exit code. Leaves out the
     * steps that this machine lacks the tools for.
     *
     * @param root a new folder for all files that the demo applies
     */
    public int run(Path root) throws IOException {
        if (System.getenv(STATE) == null) {
            throw new IllegalStateException("without " + STATE + ", the demo would change this machine");
        }
        replace(NODE_FILE, WRITTEN_ROOT, Files.createDirectory(root).toString());
        replace(NODE_FILE, ROLE, ROLE + LOCAL);
        try {
            return allSteps();
        } finally {
            // An apply in a workspace that was kept must not write this machine's own state.
            replace(NODE_FILE, LOCAL, "");
        }
    }

    private int allSteps() throws IOException {
        int exitCode =
                steps(new Step(Messages.text("Demo.explainStep"), "explain", "--node", NODE, "site.upload_limit"));
        if (exitCode == ExitCode.OK) {
            exitCode = diffStep();
        }
        if (exitCode == ExitCode.OK && !LinuxTools.canApply()) {
            exitCode = steps(
                    LinuxTools.canRead()
                            ? new Step(Messages.text("Demo.dryRunStep"), "apply", "--node", NODE, "--dry-run")
                            : new Step(Messages.text("Demo.configStep"), "config", "--node", NODE));
        }
        if (exitCode != ExitCode.OK) {
            return exitCode;
        } else if (LinuxTools.canApply()) {
            return applySteps();
        }
        out.print("\n" + Messages.text("Demo.needsLinux") + "\n");
        return ExitCode.OK;
    }

    private int diffStep() throws IOException {
        if (!(git("init")
                && git("add", "-A")
                && git("-c", "user.name=demo", "-c", "user.email=demo@example.com", "commit", "-m", "Example"))) {
            out.print("\n" + Messages.text("Demo.needsGit") + "\n");
            return ExitCode.OK;
        }
        replace(WEB_FILE, ADDRESS, OTHER_ADDRESS);
        try {
            return steps(new Step(Messages.text("Demo.diffStep", WEB_FILE), "diff"));
        } finally {
            replace(WEB_FILE, OTHER_ADDRESS, ADDRESS);
        }
    }

    private boolean git(String... arguments) {
        List<String> command = new ArrayList<>(List.of("git", "-C", workspace.toString()));
        command.addAll(List.of(arguments));
        try {
            return new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .onExit()
                            .join()
                            .exitValue()
                    == 0;
        } catch (IOException notInstalled) {
            return false;
        }
    }

    private int applySteps() throws IOException {
        int exitCode = steps(
                new Step(Messages.text("Demo.applyStep"), "apply", "--node", NODE, "--confirm", "--quiet"),
                new Step(Messages.text("Demo.repeatStep"), "apply", "--node", NODE, "--confirm"));
        if (exitCode != ExitCode.OK) {
            return exitCode;
        }
        replace(NODE_FILE, NOTICE, OTHER_NOTICE);
        out.print("\n" + Messages.text("Demo.noticeChanged", NODE_FILE, OTHER_NOTICE) + "\n");
        return steps(
                new Step(Messages.text("Demo.secondDryRunStep"), "apply", "--node", NODE, "--dry-run"),
                new Step(
                        Messages.text("Demo.secondApplyStep"), "apply", "--node", NODE, "--confirm", "--diff", "none"));
    }

    private record Step(String title, List<String> arguments) {
        Step(String title, String... arguments) {
            this(title, List.of(arguments));
        }
    }

    private int steps(Step... steps) {
        for (Step step : steps) {
            out.print("\n# " + step.title() + "\n$ suil " + String.join(" ", step.arguments()) + "\n");
            out.flush();
            int exitCode = commands.applyAsInt(step.arguments());
            if (exitCode != ExitCode.OK) {
                return exitCode;
            }
        }
        return ExitCode.OK;
    }

    private void replace(Path nodeFile, String text, String other) throws IOException {
        Path file = workspace.resolve(nodeFile);
        String before = Files.readString(file);
        if (!before.contains(text)) {
            throw new IOException(Messages.text("Demo.missingText", nodeFile, text));
        }
        Files.writeString(file, before.replace(text, other));
    }
}
