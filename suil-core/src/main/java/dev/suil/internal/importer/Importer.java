package dev.suil.internal.importer;

import dev.suil.ImportedInventory;
import dev.suil.SuilException;
import dev.suil.internal.importer.host.HostDraft;
import dev.suil.internal.importer.host.ModuleDraft;
import dev.suil.internal.importer.inventory.AnsibleImport;
import dev.suil.internal.importer.inventory.KnownNodes;
import dev.suil.internal.importer.inventory.Note;
import dev.suil.internal.importer.inventory.RoleAddition;
import dev.suil.internal.importer.inventory.RoleDrafts;
import dev.suil.internal.importer.inventory.Vault;
import dev.suil.internal.importer.playbook.DraftedRoles;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.TextFiles;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.Hierarchy;
import dev.suil.internal.workspace.ModuleHomes;
import dev.suil.internal.workspace.Names;
import dev.suil.internal.workspace.NewFiles;
import dev.suil.internal.workspace.NewWorkspace;
import dev.suil.internal.workspace.SecretSyntaxKey;
import dev.suil.internal.workspace.WorkspaceFiles;
import dev.suil.problem.Problem;
import dev.suil.resource.Bytes;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Runs an import and writes its files: all of them or none. Replaces no file, but can extend {@code common.yaml}. */
public final class Importer {

    private final Path workspace;
    private final Optional<Recipients> recipients;

    /** @param recipients the keys to encrypt secrets to; if empty, secrets are left out */
    public Importer(Path workspace, Optional<Recipients> recipients) {
        this.workspace = workspace;
        this.recipients = recipients;
    }

    /** The script whose output {@link #host} needs. It changes nothing. */
    public static String hostScript() {
        return HostDraft.script();
    }

    /** A module that describes a host. The files are relative to the workspace. */
    public record Drafted(
            List<String> files, Map<String, Integer> groups, Map<String, String> leftOut, List<String> unencrypted) {}

    /** Returns the folder for a new module. Throws an error if the name is invalid or taken. */
    public Path requireNewModule(String module) {
        if (!Names.isModule(module)) {
            throw Rejections.usage(Messages.text("ModuleNames.invalidName", module), Messages.text("Labels.nameHint"));
        }
        Path folder = workspace.resolve("modules").resolve(module);
        if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
            throw Rejections.failed(
                    Messages.text("Importer.moduleExists", module), Messages.text("Importer.moduleExistsHint"));
        }
        return folder;
    }

    /** Drafts a module from what {@link #hostScript} printed on {@code node}. */
    public Drafted host(String node, String module, Bytes output, boolean dryRun) throws IOException {
        Path folder = requireNewModule(module);
        try {
            ModuleDraft draft = HostDraft.of(node, module, output, recipients.orElse(null));
            Map<String, Bytes> files = draft.files(SecretSyntaxKey.of(workspace));
            if (!dryRun) {
                NewFiles.writeFolder(folder, files);
            }
            UnaryOperator<String> inWorkspace = file -> "modules/" + module + "/" + file;
            return new Drafted(
                    files.keySet().stream().map(inWorkspace).toList(),
                    draft.groups(),
                    draft.leftOut(),
                    draft.unencrypted().stream().map(inWorkspace).toList());
        } catch (FactException e) {
            throw Rejections.failed(node + ": " + e.getMessage(), Messages.text("Importer.nothingWritten"));
        }
    }

    /**
     * The playbooks whose roles an import drafts.
     *
     * @param roles those to import; none for all
     * @param systems the operating systems of the hosts; none for the family debian
     * @param environment for {@code HOME} and Ansible's search paths
     */
    public record Drafting(
            List<Path> playbooks, List<String> roles, List<String> systems, Map<String, String> environment) {}

    /** Opens the workspace in a folder anew for each call. */
    public interface Opener {

        /** The errors, without the {@link #mistakes}. */
        List<Problem> errors(Path folder);

        List<Mistake> mistakes(Path folder);

        WorkspaceData data(Path folder);
    }

    private KnownNodes known(Drafting drafting, Opener opener) {
        return new KnownNodes(
                workspace,
                drafting.playbooks().isEmpty() || !YamlFiles.exists(workspace, CommonFile.FILE)
                        ? null
                        : opener.data(workspace));
    }

    /** Imports an Ansible inventory. Creates the workspace if there is none. */
    public ImportResult ansible(
            Path inventory,
            Optional<Path> playbooks,
            Map<String, List<String>> labels,
            List<String> vaultPasswords,
            Drafting drafting,
            Opener opener)
            throws IOException {
        boolean fresh = !YamlFiles.exists(workspace, CommonFile.FILE);
        Path name = inventory.startsWith(workspace) && !inventory.equals(workspace)
                ? workspace.relativize(inventory)
                : inventory;
        if (!Files.exists(inventory)) {
            throw Rejections.usage(Messages.text("Importer.noSuchPath", name), null);
        }
        List<String> hierarchy = fresh ? List.of() : hierarchy();
        if (Stream.concat(playbooks.stream(), drafting.playbooks().stream())
                .anyMatch(path -> !path.getFileSystem().equals(inventory.getFileSystem()))) {
            throw Rejections.usage(Messages.text("Importer.twoFileSystems"), null);
        }
        AnsibleImport.Source source = new AnsibleImport.Source(
                inventory.getFileSystem().equals(workspace.getFileSystem())
                        ? workspace
                        : Objects.requireNonNull(inventory.toAbsolutePath().getRoot()),
                fresh,
                inventory,
                playbooks.or(() -> drafting.playbooks().stream().findFirst().map(Path::getParent)),
                labels,
                new Vault(vaultPasswords, recipients),
                fresh ? SecretSyntax.YAML : SecretSyntaxKey.of(workspace),
                new RoleDrafts.Request(
                        drafting.playbooks(), drafting.roles(), drafting.systems(), drafting.environment()),
                known(drafting, opener));
        AnsibleImport.Result result = AnsibleImport.read(source, new DraftCheck(opener::errors));

        if (result.roles().isEmpty()) {
            throw Rejections.failed(Messages.text("Importer.noHosts", name), Messages.text("Importer.inventoryHint"));
        }
        String file = YamlFiles.stored(workspace, CommonFile.FILE);
        List<Mistake> mistakes = fresh ? List.of() : opener.mistakes(workspace);
        if (!result.wanted().isEmpty()) {
            RoleAddition addition = new RoleAddition(source, result, () -> known(drafting, opener));
            List<String> modules = addition.newModules();
            List<String> written = new ArrayList<>(addition.write(() -> opener.errors(workspace)));
            acceptNames(file, mistakes, opener, result, written);
            return imported(result, written, addition.notes(), modules::contains);
        }
        String before = fresh ? NewWorkspace.common(result.connection()) : TextFiles.read(workspace.resolve(file));
        String common = NewWorkspace.withLayers(before, result.patterns());
        if (!fresh && (common.equals(before) || !hierarchy.equals(Hierarchy.DEFAULT))) {
            requirePatterns(result.patterns());
            common = before;
        }
        // Nodes that are already there would lack the label.
        boolean divides =
                result.divided() && !before.contains("environment_label") && (fresh || isBeforeFirstNode(before));
        if (divides) {
            common += "\n# " + Messages.text("CommonSchema.environmentLabel") + "\nenvironment_label: env\n";
        }
        if (!fresh && isBeforeFirstNode(before)) {
            common = NewWorkspace.sharedWithAnsible(common);
        }
        List<Note> notes = result.notes().stream()
                .filter(note -> !divides || note.kind() != Note.Kind.ENVIRONMENTS)
                .toList();

        Map<String, Bytes> files = new TreeMap<>(result.files());
        if (fresh) {
            files.put(file, Bytes.of(common));
        } else if (!common.equals(before) && !Files.isWritable(workspace.resolve(file))) {
            throw new AccessDeniedException(file);
        }
        List<String> written = new ArrayList<>(write(
                files,
                Optional.ofNullable(result.drafted()).map(DraftedRoles::names).orElse(Set.of()),
                source.known()));
        if (fresh) {
            NewWorkspace.complete(workspace);
            written.add(NewWorkspace.IGNORE);
        } else if (!common.equals(before)) {
            Files.writeString(workspace.resolve(file), common);
            written.add(file);
        }
        acceptNames(file, mistakes, opener, result, written);
        return imported(result, written, notes, module -> true);
    }

    private void acceptNames(
            String common, List<Mistake> before, Opener opener, AnsibleImport.Result result, List<String> written)
            throws IOException {
        if (MeantNames.write(workspace.resolve(common), before, opener.mistakes(workspace), result.notes())
                && !written.contains(common)) {
            written.add(common);
        }
    }

    private static ImportResult imported(
            AnsibleImport.Result result, List<String> written, List<Note> notes, Predicate<String> isNew) {
        DraftedRoles roles = result.drafted();
        return new ImportResult(
                written,
                result.roles(),
                result.labels(),
                notes.stream()
                        .<ImportedInventory.Note>map(note -> new ImportResult.Remark(
                                note.kind().message(),
                                note.kind().hint(),
                                note.place(),
                                note.path(),
                                note.file(),
                                false))
                        .toList(),
                roles != null,
                roles == null
                        ? List.of()
                        : roles.report().stream()
                                .filter(module -> isNew.test(module.name()))
                                .toList(),
                roles == null ? List.of() : roles.remaining(),
                roles == null ? Set.of() : roles.blocking(),
                roles != null && !result.wanted().isEmpty());
    }

    /** Whether the workspace has no nodes, and {@code common} ends as {@code init} wrote it. */
    private boolean isBeforeFirstNode(String common) throws IOException {
        try (Stream<Path> files = Files.walk(workspace.resolve("data"), 2, FileVisitOption.FOLLOW_LINKS)) {
            return common.endsWith("\n  - nodes/{node}.yaml\n")
                    && files.noneMatch(file -> workspace.resolve("data/nodes").equals(file.getParent()));
        }
    }

    /** Writes the new files. Returns their paths. */
    private Set<String> write(Map<String, Bytes> files, Set<String> modules, KnownNodes known) throws IOException {
        // Keep an existing module with this name instead of creating an empty one.
        files.keySet().removeIf(file -> file.startsWith("modules/vars/") && YamlFiles.exists(workspace, file));
        List<String> existing = new ArrayList<>(NewFiles.existing(
                workspace,
                files.keySet().stream()
                        .filter(file -> !file.startsWith("modules/"))
                        .map(file -> YamlFiles.stored(workspace, file))
                        .toList()));
        modules.stream().filter(known::has).forEach(module -> existing.add("modules/" + module));

        if (!existing.isEmpty()) {
            throw Rejections.failed(
                    Messages.text("Importer.filesExist", String.join(", ", existing)),
                    Messages.text("Importer.filesExistHint"));
        }
        NewFiles.write(workspace, files);
        return files.keySet();
    }

    /** The patterns in the workspace's hierarchy. */
    private List<String> hierarchy() {
        Problems problems = new Problems();
        // The hierarchy needs no module, and so no cache folder.

        CommonFile common =
                CommonFile.read(new WorkspaceFiles(ModuleHomes.read(workspace, workspace), List.of()), problems);
        SuilException.throwIfAny(problems.list());
        return Objects.requireNonNull(common).hierarchy().patterns().stream()
                .map(pattern -> YamlFiles.asYaml(pattern.text()))
                .toList();
    }

    /** Checks that the workspace's hierarchy lists the new layers in the right order. */
    private void requirePatterns(List<String> patterns) {
        int at = 0;
        for (String pattern : hierarchy()) {
            at += at < patterns.size() && pattern.equals(patterns.get(at)) ? 1 : 0;
        }
        if (at < patterns.size()) {
            throw Rejections.failed(
                    Messages.text("Importer.missingLayers", CommonFile.FILE),
                    Messages.text("Importer.missingLayersHint", String.join(", ", patterns)));
        }
    }
}
