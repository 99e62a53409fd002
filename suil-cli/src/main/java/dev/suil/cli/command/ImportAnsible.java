package dev.suil.cli.command;

import dev.suil.ImportedInventory;
import dev.suil.ImportedInventory.Note;
import dev.suil.InventoryImport;
import dev.suil.SuilException;
import dev.suil.WorkspaceSecrets;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.render.Columns;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code suil import ansible}: turns an inventory into layers, roles and labels. */
final class ImportAnsible {

    static final String DETAILS = Messages.text("ImportAnsible.details");

    private static final String LABEL = "--label";
    private static final String PLAYBOOKS = "--playbook-dir";
    private static final String PLAYBOOK = "--playbook";
    private static final String ROLE = "--role";
    private static final String OS = "--os";
    private static final String PASSWORD = "--vault-password-file";

    static final List<Option> OPTIONS = List.of(
            Option.values(PLAYBOOK, "FILE", Messages.text("ImportAnsible.playbookOption")),
            Option.values(ROLE, "NAME", Messages.text("ImportAnsible.roleOption")),
            Option.values(OS, "OS", Messages.text("ImportAnsible.osOption")),
            Option.values(LABEL, "NAME=GROUP,...", Messages.text("ImportAnsible.labelOption")),
            Option.value(PLAYBOOKS, "DIR", Messages.text("ImportAnsible.playbookFolderOption")),
            Option.values(PASSWORD, "FILE", Messages.text("ImportAnsible.vaultOption")));

    /** The maximum number of values shown per label and, without {@code -v}, of locations shown per kind. */
    private static final int SHOWN = 10;

    private final Invocation invocation;

    /** The files that got a new age key, beside those of the import. */
    private final List<String> keyFiles = new ArrayList<>();

    private ImportAnsible(Invocation invocation) {
        this.invocation = invocation;
    }

    static int run(Invocation invocation) {
        return new ImportAnsible(invocation).run();
    }

    private int run() {
        InventoryImport source = InventoryImport.of(
                FileArguments.path(invocation, invocation.argument(1).orElseThrow()));
        Optional<Path> playbooks = invocation.option(PLAYBOOKS).map(folder -> FileArguments.path(invocation, folder));
        try {
            source = playbooks.map(source::withPlaybooks).orElse(source);
        } catch (SuilException e) {
            throw CommandException.usage(
                    Messages.text("ImportAnsible.noSuchFolder", PLAYBOOKS, playbooks.orElseThrow()), null);
        }
        for (String option : invocation.options(LABEL)) {
            source = withLabel(source, option);
        }
        for (String playbook : invocation.options(PLAYBOOK)) {
            source = source.withPlaybook(FileArguments.path(invocation, playbook));
        }
        for (String option : List.of(OS, ROLE)) {
            if (invocation.has(option) && !invocation.has(PLAYBOOK)) {
                throw CommandException.usage(Messages.text("ImportAnsible.osNeedsPlaybook", option, PLAYBOOK), null);
            }
        }
        for (String roles : invocation.options(ROLE)) {
            for (String role : roles.split(",", -1)) {
                source = source.withRole(role);
            }
        }

        source = source.withSystems(invocation.options(OS))
                .withEnvironment(invocation.context().env());
        ImportedInventory result;
        try {
            result = importing(source);
        } catch (IOException e) {
            throw FileArguments.unwritten(e);
        }
        if (invocation.json()) {
            Map<String, @Nullable Object> document = new LinkedHashMap<>(result.toJava());
            document.put("written", written(result));
            invocation.print(out -> JsonOutput.document(out, json -> RecordJson.write(document, json)));
        } else {
            invocation.text().print(report(result));
        }
        return ExitCode.OK;
    }

    private static InventoryImport withLabel(InventoryImport source, String option) {
        String[] parts = option.split("=", 2);
        try {
            return source.withLabel(
                    parts[0], parts.length < 2 || parts[1].isEmpty() ? List.of() : List.of(parts[1].split(",")));
        } catch (SuilException e) {
            throw CommandException.usage(
                    Messages.text("ImportAnsible.invalidLabel", LABEL, option),
                    Messages.text("ImportAnsible.labelHint", LABEL));
        }
    }

    private ImportedInventory importing(InventoryImport source) throws IOException {
        List<String> passwords = new ArrayList<>();
        for (String name : invocation.options(PASSWORD)) {
            try {
                passwords.add(
                        TextFiles.read(FileArguments.path(invocation, name)).strip());
            } catch (IOException e) {
                throw FileArguments.unreadable(name, e);
            }
        }
        if (!passwords.isEmpty() && FirstKey.isNeeded(invocation)) {
            return withFirstKey(source.withVaultPasswords(passwords));
        }
        WorkspaceSecrets secrets =
                passwords.isEmpty() ? AgeSettings.secrets(invocation) : AgeSettings.encrypting(invocation);
        return source.withVaultPasswords(passwords)
                .withRecipients(secrets.recipients())
                .rolesInto(invocation.workspace());
    }

    private ImportedInventory withFirstKey(InventoryImport source) throws IOException {
        FirstKey first = FirstKey.generate(invocation);
        ImportedInventory roles =
                source.withRecipients(List.of(first.key().recipient())).rolesInto(invocation.workspace());
        keyFiles.addAll(first.save());
        return roles;
    }

    private List<String> written(ImportedInventory result) {
        return Stream.concat(result.written().stream(), keyFiles.stream()).toList();
    }

    /** The files that an import has added to a workspace or extended. A module counts as one. */
    private static String changed(List<String> files) {
        return files.isEmpty()
                ? Messages.text("ImportAnsible.unchanged") + "\n"
                : files.stream()
                        .map(file -> "  " + file.replaceFirst("(?s)^(modules/[^/]+)/.*", "$1") + "\n")
                        .distinct()
                        .collect(Collectors.joining("", Messages.text("ImportAnsible.added") + "\n", ""));
    }

    private String report(ImportedInventory result) {
        int nodes = result.roles().values().stream().mapToInt(Integer::intValue).sum();
        List<List<String>> rows = new ArrayList<>();
        result.roles().forEach((role, count) -> rows.add(List.of("  role " + role, Messages.count(count, "node"))));
        result.labels().forEach((label, values) -> {
            String more =
                    values.size() <= SHOWN ? "" : " " + Messages.text("ResolvedRun.andMore", values.size() - SHOWN);
            rows.add(List.of(
                    "  label " + label, String.join(", ", values.subList(0, Math.min(SHOWN, values.size()))) + more));
        });
        StringBuilder text = new StringBuilder(
                result.added()
                        ? changed(written(result))
                        : Messages.text("ImportAnsible.imported", Messages.count(nodes, "node"), Columns.of(rows)));
        Map<String, List<Note>> kinds = result.notes().stream()
                .collect(Collectors.groupingBy(Note::message, LinkedHashMap::new, Collectors.toList()));
        for (List<Note> notes : kinds.values()) {
            List<List<String>> places = notes.stream()
                    .map(note -> List.of("    " + note.place(), note.path().toString(), note.file()))
                    .toList();
            int shown = invocation.verbosity() > 0 || (invocation.has(ROLE) && places.size() <= 3 * SHOWN)
                    ? places.size()
                    : Math.min(places.size(), invocation.has(PLAYBOOK) ? 3 : SHOWN);
            text.append("\n" + notes.get(0).message() + "\n  " + notes.get(0).hint() + "\n");
            text.append(Columns.of(places.subList(0, shown)));
            if (shown < places.size()) {
                text.append("    ")
                        .append(Messages.text("ImportAnsible.more", places.size() - shown))
                        .append("\n");
            }
        }
        if (invocation.has(PLAYBOOK)) {
            return text + new DraftSummary(result).text(invocation.verbosity() > 0);
        }
        return Messages.text("ImportAnsible.next", text + "\n" + Messages.text("ImportAnsible.rolesLeft")) + "\n";
    }
}
