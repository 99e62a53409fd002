package dev.suil.cli.command;

import dev.suil.cli.arguments.Definition;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.internal.text.Bundled;
import dev.suil.internal.text.Messages;
import dev.suil.internal.workspace.Hierarchy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** {@code suil init}: creates an empty workspace. */
final class InitCommand implements Subcommand {

    private static final List<String> FOLDERS =
            List.of("data/os", "data/modules", "data/roles", "data/nodes", "modules");
    private static final String COMMON = "data/common.yaml";
    static final String IGNORE = ".gitignore";

    /** Patterns for keys, settings and records. The OS of each host stays in Git, so that a fresh clone knows it. */
    private static final List<String> IGNORED =
            List.of(".env", "/key.txt", "/*.key", "/.runs/", "/facts/*/*", "!/facts/*/suil.yaml");

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("InitCommand.summary"), Messages.text("InitCommand.details"))
                .with(Options.AS_JSON)
                .example("suil init", Messages.text("InitCommand.example"));
    }

    @Override
    public int run(Invocation invocation) {
        Path workspace = invocation.directory();
        refuseWorkspace(workspace);
        try {
            complete(workspace);
            Files.writeString(workspace.resolve(COMMON), template());
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.FAILED,
                    Messages.text("InitCommand.cannotWrite", e.getMessage()),
                    Messages.text("InitCommand.checkFolderPermissions"));
        }
        if (invocation.json()) {
            NewModuleCommand.printWritten(invocation, List.of(COMMON, IGNORE));
            return ExitCode.OK;
        }
        invocation.text().print(Messages.text("InitCommand.created") + "\n");
        return ExitCode.OK;
    }

    /** Throws an error if {@code folder} already contains part of a workspace. */
    static void refuseWorkspace(Path folder) {
        for (String name : List.of("data", "modules", "modules.yaml")) {
            if (Files.exists(folder.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
                throw new CommandException(
                        ExitCode.DATA,
                        Messages.text("InitCommand.workspaceExists", name),
                        Messages.text("InitCommand.workspaceExistsHint"));
            }
        }
    }

    /** Creates an empty workspace, except for {@code data/common.yaml}. */
    static void complete(Path workspace) throws IOException {
        for (String folder : FOLDERS) {
            Files.createDirectories(workspace.resolve(folder));
        }
        ignore(workspace.resolve(IGNORE));
    }

    /**
     * The text of {@code data/common.yaml} for known hosts.
     *
     * @param deployment how to connect to all of them, as YAML; empty to keep the examples
     * @param patterns the layers that they need, lowest first
     */
    static String common(String deployment, List<String> patterns) {
        String template = template();
        int end = template.indexOf("\n\n");
        int start = template.indexOf("deployment:");
        String common = deployment.isEmpty()
                ? template
                : template.substring(0, start) + deployment.stripTrailing() + template.substring(end);
        Set<String> all = new LinkedHashSet<>(Hierarchy.DEFAULT.subList(0, 2));
        all.addAll(patterns);
        return common.substring(0, common.indexOf("  - "))
                + all.stream().map(pattern -> "  - " + pattern + "\n").collect(Collectors.joining());
    }

    /** Adds the patterns to the file, unless it already has all of them. */
    private static void ignore(Path file) throws IOException {
        String before = Files.exists(file) ? Files.readString(file) : "";
        if (!before.lines().toList().containsAll(IGNORED)) {
            String start = before.isEmpty() || before.endsWith("\n") ? before : before + "\n";
            Files.writeString(
                    file, start + Messages.text("InitCommand.ignoreHeader") + "\n" + String.join("\n", IGNORED) + "\n");
        }
    }

    private static String template() {
        return Bundled.text(InitCommand.class, "/dev/suil/cli/common.yaml");
    }
}
