package dev.suil.cli.command;

import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Names;
import dev.suil.internal.workspace.NewFiles;
import dev.suil.internal.workspace.ReadyModules;
import dev.suil.resource.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code suil new-module}: creates a working module, which the user then changes. */
final class NewModuleCommand implements Subcommand {

    private static final String COPY = "--copy";
    private static final List<String> FILES = List.of(
            "module.yaml", "data/main.yaml", "schema.yaml", "templates/page.txt", "tests/main.yaml", "README.md");

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("NewModuleCommand.summary"), Messages.text("NewModuleCommand.details"))
                .with(Option.value(COPY, "READY-MODULE", Messages.text("NewModuleCommand.copyOption")), Options.AS_JSON)
                .taking("NAME", Messages.text("NewModuleCommand.nameArgument"))
                .example("suil new-module backup", Messages.text("NewModuleCommand.example"))
                .example("suil new-module redis --copy redis", Messages.text("NewModuleCommand.copyExample"));
    }

    @Override
    public int run(Invocation invocation) {
        String name = invocation.argument(0).orElseThrow();
        if (!Names.isModule(name)) {
            throw CommandException.usage(
                    Messages.text("ModuleNames.invalidName", name), Messages.text("Labels.nameHint"));
        }
        Path folder = invocation.workspace().resolve("modules").resolve(name);
        if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
            throw new CommandException(
                    ExitCode.DATA,
                    Messages.text("Importer.moduleExists", name),
                    Messages.text("Importer.nothingWritten"));
        }
        Optional<String> copied = invocation.option(COPY);
        Map<String, Bytes> files;
        try {
            files = copied.isPresent() ? copy(copied.get(), name) : template(name);
            NewFiles.writeFolder(folder, files);
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.FAILED,
                    Messages.text("NewModuleCommand.cannotWrite", e.getMessage()),
                    Messages.text("InitCommand.checkFolderPermissions"));
        }
        if (invocation.json()) {
            printWritten(
                    invocation,
                    files.keySet().stream()
                            .map(file -> "modules/" + name + "/" + file)
                            .toList());
            return ExitCode.OK;
        }
        if (copied.isPresent()) {
            invocation.text().println(Messages.text("NewModuleCommand.copied", name, copied.get()));
            return ExitCode.OK;
        }
        invocation.text().println(Messages.text("NewModuleCommand.created", name));
        return ExitCode.OK;
    }

    private static Map<String, Bytes> template(String name) {
        Map<String, Bytes> files = new LinkedHashMap<>();
        for (String file : FILES) {
            String text = Bundled.text(NewModuleCommand.class, "/dev/suil/cli/new-module/" + file);
            files.put(file, Bytes.of(text.replace("NAME", name)));
        }
        return files;
    }

    /** Copies the module {@code from} and renames its configuration to {@code name}. */
    private static Map<String, Bytes> copy(String from, String name) {
        Map<String, Bytes> copy = ReadyModules.files(from);
        if (copy.isEmpty()) {
            throw CommandException.usage(
                    Messages.text("ModuleHomes.unknownBuiltin", from), Suggest.hint(from, ReadyModules.names()));
        }
        copy.replaceAll((path, content) -> path.startsWith("data/") || path.startsWith("tests/")
                ? Bytes.of(renamed(new String(content.toArray(), StandardCharsets.UTF_8), from, name))
                : content);
        return copy;
    }

    /** Replaces the module name in the top-level key, lookup paths, expected errors and handler references. */
    private static String renamed(String text, String from, String name) {
        return text.replaceAll(
                "(?m)(^|field: |problems: \\[|handler )" + Pattern.quote(from) + "(?=[:./])",
                "$1" + Matcher.quoteReplacement(name));
    }

    /** Prints the names of the written files as JSON. */
    static void printWritten(Invocation invocation, List<String> files) {
        invocation.printObject(json -> RecordJson.field("written", files, json));
    }
}
