package dev.suil.cli.command;

import java.util.List;
import java.util.Optional;

/**
 * All commands. Only the class of the requested command is loaded, because loading all of them is noticeably slower.
 */
public final class Commands {

    /** The command names, in the order shown in the help. */
    public static final List<String> NAMES = List.of(
            "apply",
            "diff",
            "config",
            "explain",
            "facts",
            "exec",
            "runs",
            "history",
            "handlers",
            "forget",
            "nodes",
            "modules",
            "validate",
            "install",
            "autoupdate",
            "test",
            "render",
            "new-module",
            "export",
            "schema",
            "init",
            "import",
            "encrypt",
            "decrypt",
            "edit",
            "secrets",
            "rekey",
            "keygen",
            "completion",
            "demo");

    private Commands() {}

    /** The command called {@code name}. */
    public static Optional<Subcommand> named(String name) {
        return Optional.ofNullable(
                switch (name) {
                    case "apply" -> new ApplyCommand();
                    case "diff" -> new DiffCommand();
                    case "config" -> new ConfigCommand();
                    case "exec" -> new ExecCommand();
                    case "runs" -> new RunsCommand();
                    case "history" -> new HistoryCommand();
                    case "handlers" -> new HandlersCommand();
                    case "forget" -> new ForgetCommand();
                    case "explain" -> new ExplainCommand();
                    case "nodes" -> new NodesCommand();
                    case "modules" -> new ModulesCommand();
                    case "validate" -> new ValidateCommand();
                    case "install" -> new InstallCommand();
                    case "autoupdate" -> new AutoupdateCommand();
                    case "test" -> new TestCommand();
                    case "render" -> new RenderCommand();
                    case "new-module" -> new NewModuleCommand();
                    case "export" -> new ExportCommand();
                    case "schema" -> new SchemaCommand();
                    case "facts" -> new FactsCommand();
                    case "import" -> new ImportCommand();
                    case "demo" -> new DemoCommand();
                    case "init" -> new InitCommand();
                    case "encrypt" -> new EncryptCommand();
                    case "decrypt" -> new DecryptCommand();
                    case "edit" -> new EditCommand();
                    case "secrets" -> new SecretsCommand();
                    case "rekey" -> new RekeyCommand();
                    case "keygen" -> new KeygenCommand();
                    case "completion" -> new CompletionCommand();
                    default -> null;
                });
    }
}
