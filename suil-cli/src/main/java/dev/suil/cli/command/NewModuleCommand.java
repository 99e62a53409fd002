package dev.suil.cli.command;

import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.problem.Suggest;
import dev.suil.internal.text.Messages;
import dev.suil.internal.workspace.CacheFolder;
import dev.suil.internal.workspace.Names;
import dev.suil.internal.workspace.ReadyModules;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** {@code suil new-module}: creates a working module, which the user then changes. */
final class NewModuleCommand implements Subcommand {

    private static final String COPY = "--copy";
    private static final List<String> FILES = List.of(
            "module.yaml", "data/main.yaml", "schema.yaml", "templates/page.txt", "tests/main.yaml", "README.md");

    @Override
    public Definition definition() {
        return Definition.of(
                        Messages.text("NewModuleCommand.createNewModuleTest"),
                        Messages.text("NewModuleCommand.writesModulesNameModule"))
                .with(
                        Option.value(COPY, "READY-MODULE", Messages.text("NewModuleCommand.copyModuleComesSuil")),
                        Options.AS_JSON)
                .taking("NAME", Messages.text("NewModuleCommand.moduleNameLettersDigits"))
                .example("suil new-module backup", Messages.text("NewModuleCommand.createModulesBackup"))
                .example("suil new-module redis --copy redis", Messages.text("NewModuleCommand.copySuilOwnModule"));
    }

    @Override
    public int run(Invocation invocation) {
        String name = invocation.argument(0).orElseThrow();
        if (!Names.isModule(name)) {
            throw CommandException.usage(
                    Messages.text("ModuleHomes.cannotModuleName", name),
                    Messages.text("Labels.lettersDigitsNotStarting"));
        }
        Path folder = invocation.workspace().resolve("modules").resolve(name);
        if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
            throw new CommandException(
                    ExitCode.DATA,
                    Messages.text("ImportHost.modulesAlreadyExists", name),
                    Messages.text("ImportHost.nothingWritten"));
        }
        Optional<String> copied = invocation.option(COPY);
        List<String> files;
        try {
            Files.createDirectories(folder.getParent());
            Path made = Files.createTempDirectory(folder.getParent(), ".new-");
            try {
                files = copied.isPresent()
                        ? copy(copied.get(), name, made, invocation.settings().cache())
                        : template(name, made);
                Files.move(made, folder);
            } finally {
                CacheFolder.delete(made);
            }
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.FAILED,
                    Messages.text("NewModuleCommand.moduleCannotWritten", e.getMessage()),
                    Messages.text("InitCommand.checkFolderPermissions"));
        }
        if (invocation.json()) {
            printWritten(
                    invocation,
                    files.stream().map(file -> "modules/" + name + "/" + file).toList());
            return ExitCode.OK;
        }
        if (copied.isPresent()) {
            invocation.text().print("""
                        Copied suil's module %2$s to modules/%1$s. To use the copy, write '%1$s: {}' in modules.yaml.
                        """.formatted(name, copied.get()));
            return ExitCode.OK;
        }
        invocation.text().print("""
                        Created modules/%1$s:
                          module.yaml       the resources that a node should have
                          data/main.yaml    default values of its configuration
                          schema.yaml       the schema of its configuration
                          templates/        the templates of its files
                          tests/main.yaml   its tests; run them with suil test --module %1$s
                          README.md         what it does
                        To use it, add 'modules: [%1$s]' to the file of a role or a node.
                        """.formatted(name));
        return ExitCode.OK;
    }

    private static List<String> template(String name, Path made) throws IOException {
        for (String file : FILES) {
            Path target = made.resolve(file);
            Files.createDirectories(target.getParent());
            Files.writeString(target, template(file).replace("NAME", name));
        }
        return FILES;
    }

    /** Copies the module {@code from}, whose data then belongs to the module {@code name}. */
    private static List<String> copy(String from, String name, Path made, Path cache) throws IOException {
        Path source = ReadyModules.folder(cache).resolve(from);
        if (!Names.isModule(from) || !Files.isDirectory(source)) {
            throw CommandException.usage(
                    Messages.text("ModuleHomes.suilNoModuleOwn", from),
                    Suggest.hint(from, ReadyModules.names(cache)));
        }
        List<String> written = new ArrayList<>();
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                String path = source.relativize(file).toString();
                Path target = made.resolve(path);
                Files.createDirectories(target.getParent());
                if (path.startsWith("data/") || path.startsWith("tests/")) {
                    Files.writeString(target, renamed(Files.readString(file), from, name));
                } else {
                    Files.copy(file, target);
                }
                written.add(path);
            }
        }
        return written;
    }

    /** Renames the configuration of a module: its key, paths in lookups and problems, and its handlers. */
    private static String renamed(String text, String from, String name) {
        return text.replaceAll(
                "(?m)(^|field: |problems: \\[|handler )" + Pattern.quote(from) + "(?=[:./])",
                "$1" + Matcher.quoteReplacement(name));
    }

    /** Prints the names of the written files as JSON. */
    static void printWritten(Invocation invocation, List<String> files) {
        invocation.print(out -> JsonOutput.document(out, json -> {
            json.writeStartObject();
            json.writeArrayFieldStart("written");
            for (String file : files) {
                json.writeString(file);
            }
            json.writeEndArray();
            json.writeEndObject();
        }));
    }

    private static String template(String file) throws IOException {
        try (InputStream in = NewModuleCommand.class.getResourceAsStream("/dev/suil/cli/new-module/" + file)) {
            return new String(
                    Objects.requireNonNull(in, "a part of the program").readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
