package dev.suil.cli.command;

import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.demo.Demo;
import dev.suil.cli.demo.ExampleWorkspace;
import dev.suil.cli.demo.Folders;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.process.ProcessContext;
import dev.suil.internal.text.Messages;
import dev.suil.internal.workspace.FileTrees;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** {@code suil demo}: demonstrates suil on a host that is only a folder. */
final class DemoCommand implements Subcommand {

    private static final String KEEP = "--keep";

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("DemoCommand.summary"), Messages.text("DemoCommand.details"))
                .with(Option.flag(KEEP, Messages.text("DemoCommand.keepTemporaryFolder")))
                .example("suil demo", Messages.text("DemoCommand.example"));
    }

    @Override
    public int run(Invocation invocation) {
        try {
            Path scratch = Folders.scratch("suil-demo");
            try {
                int exitCode = run(invocation, scratch);
                invocation.text().print("\n" + ending(exitCode, scratch, invocation.has(KEEP)) + "\n");
                return exitCode;
            } finally {
                if (!invocation.has(KEEP)) {
                    FileTrees.delete(scratch);
                }
            }
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.FAILED,
                    Messages.text("DemoCommand.demoCannotContinue", e.getMessage()),
                    Messages.text("DemoCommand.diskFullHint"));
        }
    }

    private static int run(Invocation invocation, Path scratch) throws IOException {
        Path workspace = ExampleWorkspace.copyTo(scratch.resolve("workspace"));
        Path root = Files.createDirectory(scratch.resolve("host"));
        ProcessContext context = invocation.context();
        ProcessContext inWorkspace = new ProcessContext(
                context.in(),
                context.out(),
                context.err(),
                environment(context.env(), scratch),
                workspace,
                context.terminal());
        Demo demo = new Demo(workspace, arguments -> invocation.suil().run(arguments, inWorkspace), invocation.text());
        try (EmbeddedNode node = EmbeddedNode.builder().root(root).start()) {
            Map<String, String> deployment = new LinkedHashMap<>(node.deployment());
            deployment.put("ssh_config_file", "/dev/null"); // the demo must not use the user's own file
            demo.reach(deployment, root);
            invocation.text().print(Messages.text("DemoCommand.workspace", workspace) + "\n");
            return demo.run();
        }
    }

    /** The environment without the user's own settings, which must not affect the demo. */
    private static Map<String, String> environment(Map<String, String> env, Path scratch) {
        Map<String, String> own = new HashMap<>(env);
        own.keySet().removeIf(name -> name.startsWith("SUIL_") && !name.equals("SUIL_LOG_COLOR"));
        own.put("SUIL_CACHE_DIR", scratch.resolve("cache").toString());
        return own;
    }

    private static String ending(int exitCode, Path scratch, boolean keep) {
        String kept = keep ? Messages.text("DemoCommand.kept", scratch) : "";
        return exitCode == ExitCode.OK
                ? Messages.text("DemoCommand.finished", keep ? kept : Messages.text("DemoCommand.deleted"))
                : Messages.text("DemoCommand.failed", kept);
    }
}
