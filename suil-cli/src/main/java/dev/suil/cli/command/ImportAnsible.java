package dev.suil.cli.command;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.suil.SuilException;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.render.Columns;
import dev.suil.cli.render.RunText;
import dev.suil.internal.ansible.AnsibleImport;
import dev.suil.internal.ansible.Note;
import dev.suil.internal.ansible.Vault;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.problem.Problems;
import dev.suil.internal.text.Messages;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.LayerPattern;
import dev.suil.internal.workspace.ModuleHomes;
import dev.suil.internal.workspace.Names;
import dev.suil.internal.workspace.NewFiles;
import dev.suil.internal.workspace.WorkspaceFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** {@code suil import ansible}: turns an inventory into layers, roles and labels. */
final class ImportAnsible {

    static final String DETAILS = Messages.text("ImportAnsible.details");

    private static final String LABEL = "--label";
    private static final String PLAYBOOKS = "--playbook-dir";
    private static final String PASSWORD = "--vault-password-file";

    static final List<Option> OPTIONS = List.of(
            Option.values(LABEL, "NAME=GROUP,...", Messages.text("ImportAnsible.labelOption")),
            Option.value(PLAYBOOKS, "DIR", Messages.text("ImportAnsible.playbookFolderOption")),
            Option.values(PASSWORD, "FILE", Messages.text("ImportAnsible.vaultOption")));

    /** The maximum number of values shown per label and, without {@code -v}, of locations shown per kind. */
    private static final int SHOWN = 10;

    private final Invocation invocation;
    private final Path workspace;
    private final boolean fresh;

    private ImportAnsible(Invocation invocation) {
        this.invocation = invocation;
        this.workspace = invocation.workspace();
        this.fresh = !Files.isRegularFile(workspace.resolve(CommonFile.FILE));
    }

    static int run(Invocation invocation) {
        return new ImportAnsible(invocation).run();
    }

    private int run() {
        if (fresh) {
            InitCommand.refuseWorkspace(workspace);
        }
        String name = invocation.argument(1).orElseThrow();
        Path inventory = FileArguments.path(invocation, name);
        if (!Files.exists(inventory)) {
            throw CommandException.usage(Messages.text("ImportAnsible.noSuchPath", name), null);
        }
        Optional<Path> playbooks = invocation.option(PLAYBOOKS).map(folder -> FileArguments.path(invocation, folder));
        playbooks.filter(folder -> !Files.isDirectory(folder)).ifPresent(folder -> {
            throw CommandException.usage(Messages.text("ImportAnsible.noSuchFolder", PLAYBOOKS, folder), null);
        });
        AnsibleImport.Result result =
                AnsibleImport.read(new AnsibleImport.Source(workspace, fresh, inventory, playbooks, labels(), vault()));
        if (result.roles().isEmpty()) {
            throw new CommandException(
                    ExitCode.DATA,
                    Messages.text("ImportAnsible.noHosts", name),
                    Messages.text("ImportAnsible.inventoryHint"));
        }
        List<String> written = write(result);
        if (invocation.json()) {
            invocation.print(out -> JsonOutput.document(out, json -> write(written, result.notes(), json)));
        } else {
            invocation.text().print(report(result));
        }
        return ExitCode.OK;
    }

    private Map<String, List<String>> labels() {
        Map<String, List<String>> labels = new LinkedHashMap<>();
        for (String option : invocation.options(LABEL)) {
            String[] parts = option.split("=", 2);
            if (parts.length < 2 || !Names.isName(parts[0]) || parts[1].isEmpty()) {
                throw CommandException.usage(
                        Messages.text("ImportAnsible.invalidLabel", LABEL, option),
                        Messages.text("ImportAnsible.labelHint", LABEL));
            }
            labels.put(parts[0], List.of(parts[1].split(",")));
        }
        return labels;
    }

    private Vault vault() {
        List<String> passwords = new ArrayList<>();
        for (String name : invocation.options(PASSWORD)) {
            try {
                passwords.add(
                        Files.readString(FileArguments.path(invocation, name)).strip());
            } catch (IOException e) {
                throw CommandException.usage(
                        Messages.text("DatabaseEntries.cannotRead", name, FileArguments.reason(e)), null);
            }
        }
        return new Vault(
                passwords,
                passwords.isEmpty()
                        ? AgeSettings.recipientsIfAny(invocation)
                        : Optional.of(AgeSettings.recipients(invocation)));
    }

    /** Writes the new files. Returns their paths. */
    private List<String> write(AnsibleImport.Result result) {
        Map<String, String> files = new TreeMap<>(result.files());
        if (fresh) {
            files.put(CommonFile.FILE, InitCommand.common(result.connection(), result.patterns()));
        } else {
            requirePatterns(result.patterns());
            // Keep an existing module with this name instead of creating an empty one.
            files.keySet().removeIf(file -> file.startsWith("modules/") && Files.exists(workspace.resolve(file)));
        }
        List<String> existing = NewFiles.existing(workspace, files.keySet());
        if (!existing.isEmpty()) {
            throw new CommandException(
                    ExitCode.DATA,
                    Messages.text("ImportAnsible.filesExist", String.join(", ", existing)),
                    Messages.text("ImportAnsible.filesExistHint"));
        }
        try {
            NewFiles.write(workspace, files);
            if (fresh) {
                InitCommand.complete(workspace);
            }
        } catch (IOException e) {
            throw FileArguments.unwritten(e);
        }
        return Stream.concat(files.keySet().stream(), fresh ? Stream.of(InitCommand.IGNORE) : Stream.empty())
                .toList();
    }

    /** Checks that the workspace's hierarchy lists the new layers in the right order. The import does not change it. */
    private void requirePatterns(List<String> patterns) {
        Problems problems = new Problems();
        ModuleHomes modules = ModuleHomes.read(workspace, invocation.settings().cache());
        CommonFile common = CommonFile.read(new WorkspaceFiles(modules, List.of()), problems);
        SuilException.throwIfAny(problems.list());
        int at = 0;
        for (LayerPattern pattern : Objects.requireNonNull(common).hierarchy().patterns()) {
            at += at < patterns.size() && pattern.text().equals(patterns.get(at)) ? 1 : 0;
        }
        if (at < patterns.size()) {
            throw new CommandException(
                    ExitCode.DATA,
                    Messages.text("ImportAnsible.missingLayers", CommonFile.FILE),
                    Messages.text("ImportAnsible.missingLayersHint", String.join(", ", patterns)));
        }
    }

    private static void write(List<String> files, List<Note> notes, JsonGenerator json) throws IOException {
        json.writeStartObject();
        json.writeArrayFieldStart("written");
        for (String file : files) {
            json.writeString(file);
        }
        json.writeEndArray();
        json.writeArrayFieldStart("notes");
        for (Note note : notes) {
            json.writeStartObject();
            json.writeStringField("message", note.kind().message());
            json.writeStringField("hint", note.kind().hint());
            json.writeStringField("file", note.place().file());
            json.writeNumberField("line", note.place().line());
            json.writeNumberField("column", note.place().column());
            json.writeStringField("path", note.path().toString());
            json.writeStringField("target", note.file());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private String report(AnsibleImport.Result result) {
        int nodes = result.roles().values().stream().mapToInt(Integer::intValue).sum();
        List<List<String>> rows = new ArrayList<>();
        result.roles().forEach((role, count) -> rows.add(List.of("  role " + role, RunText.count(count, "node"))));
        result.labels().forEach((label, values) -> {
            String more =
                    values.size() <= SHOWN ? "" : " " + Messages.text("ResolvedRun.andMore", values.size() - SHOWN);
            rows.add(List.of(
                    "  label " + label, String.join(", ", values.subList(0, Math.min(SHOWN, values.size()))) + more));
        });
        StringBuilder text = new StringBuilder(
                Messages.text("ImportAnsible.imported", RunText.count(nodes, "node"), Columns.of(rows)));
        for (Note.Kind kind : Note.Kind.values()) {
            List<List<String>> places = result.notes().stream()
                    .filter(note -> note.kind() == kind)
                    .map(note -> List.of("    " + note.place(), note.path().toString(), note.file()))
                    .toList();
            int shown = invocation.verbosity() > 0 ? places.size() : Math.min(places.size(), SHOWN);
            if (!places.isEmpty()) {
                text.append('\n')
                        .append(kind.message())
                        .append("\n  ")
                        .append(kind.hint())
                        .append('\n');
                text.append(Columns.of(places.subList(0, shown)));
            }
            if (shown < places.size()) {
                text.append("    ")
                        .append(Messages.text("ImportAnsible.more", places.size() - shown))
                        .append("\n");
            }
        }
        return Messages.text("ImportAnsible.next", text) + "\n";
    }
}
