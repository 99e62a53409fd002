package dev.suil;

import dev.suil.internal.importer.ImportResult;
import dev.suil.internal.importer.Importer;
import dev.suil.internal.open.SecretsFacade;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.validate.WholeWorkspace;
import dev.suil.internal.workspace.Names;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Turns an Ansible inventory into layers, roles and labels, and the roles of its playbooks into modules. Immutable.
 *
 * <pre>{@code
 * InventoryImport.of(Path.of("hosts.ini")).withLabel("env", List.of("prod", "test")).into(folder);
 * InventoryImport.of(Path.of("hosts.ini")).withPlaybook(Path.of("site.yml")).rolesInto(other).modules();
 * }</pre>
 */
public final class InventoryImport {

    private final Path inventory;
    private final Optional<Path> playbooks;
    private final Map<String, List<String>> labels;
    private final List<String> passwords;
    private final List<String> recipients;
    private final Importer.Drafting drafting;

    private InventoryImport(
            Path inventory,
            Optional<Path> playbooks,
            Map<String, List<String>> labels,
            List<String> passwords,
            List<String> recipients,
            Importer.Drafting drafting) {
        this.drafting = drafting;
        this.inventory = inventory;
        this.playbooks = playbooks;
        this.labels = labels;
        this.passwords = List.copyOf(passwords);
        this.recipients = List.copyOf(recipients);
    }

    /** An import of an inventory file, or of a folder of them. */
    public static InventoryImport of(Path inventory) {
        return new InventoryImport(
                inventory.toAbsolutePath().normalize(),
                Optional.empty(),
                Map.of(),
                List.of(),
                List.of(),
                new Importer.Drafting(List.of(), List.of(), List.of(), Map.of()));
    }

    private InventoryImport drafting(
            List<Path> files, List<String> roles, List<String> systems, Map<String, String> environment) {
        return new InventoryImport(
                inventory,
                playbooks,
                labels,
                passwords,
                recipients,
                new Importer.Drafting(files, roles, systems, environment));
    }

    /**
     * Returns a copy that also drafts a module for each role of this playbook, and for the tasks of its plays. Several
     * playbooks count in the order of the calls.
     *
     * @throws SuilException if the file does not exist
     */
    public InventoryImport withPlaybook(Path file) {
        if (!Files.isRegularFile(file)) {
            throw Rejections.usage(
                    Messages.text("InventoryImport.noPlaybook", file), Messages.text("InventoryImport.noPlaybookHint"));
        }
        return drafting(
                Stream.concat(
                                drafting.playbooks().stream(),
                                Stream.of(file.toAbsolutePath().normalize()))
                        .toList(),
                drafting.roles(),
                drafting.systems(),
                drafting.environment());
    }

    /**
     * Returns a copy that drafts only this role of the playbooks and its dependencies, besides those of earlier calls.
     */
    public InventoryImport withRole(String name) {
        return drafting(
                drafting.playbooks(),
                Stream.concat(drafting.roles().stream(), Stream.of(name)).toList(),
                drafting.systems(),
                drafting.environment());
    }

    /**
     * Returns a copy that drafts the modules for these systems, such as {@code redhat} or {@code ubuntu/24.04}. The default
     * is the family {@code debian}.
     */
    public InventoryImport withSystems(List<String> systems) {
        return drafting(drafting.playbooks(), drafting.roles(), List.copyOf(systems), drafting.environment());
    }

    /** Returns a copy that finds roles with {@code HOME}, {@code ANSIBLE_ROLES_PATH} and {@code ANSIBLE_COLLECTIONS_PATH} from here. */
    public InventoryImport withEnvironment(Map<String, String> environment) {
        return drafting(drafting.playbooks(), drafting.roles(), drafting.systems(), Map.copyOf(environment));
    }

    /**
     * Returns a copy that reads the playbooks in {@code folder}, instead of searching near the inventory.
     *
     * @throws SuilException if the folder does not exist
     */
    public InventoryImport withPlaybooks(Path folder) {
        return new InventoryImport(
                inventory, Optional.of(Rejections.requireFolder(folder)), labels, passwords, recipients, drafting);
    }

    /**
     * Returns a copy that turns {@code groups} into the values of a label, or into roles if the name is {@code role}.
     *
     * @throws SuilException if the name is invalid, or there is no group
     */
    public InventoryImport withLabel(String name, List<String> groups) {
        if (!Names.isName(name) || groups.isEmpty()) {
            throw Rejections.usage(
                    Messages.text("InventoryImport.invalidLabel", name), Messages.text("Labels.nameHint"));
        }
        Map<String, List<String>> more = new LinkedHashMap<>(labels);
        more.put(name, List.copyOf(groups));
        return new InventoryImport(inventory, playbooks, more, passwords, recipients, drafting);
    }

    /** Returns a copy that decrypts Ansible Vault values and encrypts them with age. This needs a recipient. */
    public InventoryImport withVaultPasswords(List<String> passwords) {
        return new InventoryImport(inventory, playbooks, labels, passwords, recipients, drafting);
    }

    /** Returns a copy that encrypts to these public keys, in addition to those of the workspace. */
    public InventoryImport withRecipients(List<String> recipients) {
        return new InventoryImport(inventory, playbooks, labels, passwords, recipients, drafting);
    }

    /**
     * Writes the new files into an existing folder: all of them or none. Creates a workspace there if it has none.
     * If the workspace has nodes of the inventory, the roles of the playbooks are added to it. The gaps of drafted modules
     * are the first notes.
     *
     * @throws SuilException if the inventory is invalid or empty, a playbook is invalid, a file exists, or the hierarchy lacks a layer
     * @throws IOException if a file cannot be written
     */
    public ImportedInventory into(Path workspace) throws IOException {
        return imported(workspace).withGapsAsNotes();
    }

    /** Like {@link #into}, for a team that moves one role at a time: the gaps are only in {@link ImportedInventory#gaps}. */
    public ImportedInventory rolesInto(Path workspace) throws IOException {
        return imported(workspace);
    }

    private ImportResult imported(Path workspace) throws IOException {
        if (!drafting.roles().isEmpty() && drafting.playbooks().isEmpty()) {
            throw Rejections.usage(
                    Messages.text("InventoryImport.roleNeedsPlaybook"),
                    Messages.text("InventoryImport.noPlaybookHint"));
        }
        SecretsFacade secrets = new SecretsFacade(workspace).withRecipients(recipients);
        Optional<Recipients> all =
                passwords.isEmpty() ? secrets.allRecipients() : Optional.of(secrets.requireRecipients());
        return new Importer(workspace.toAbsolutePath().normalize(), all)
                .ansible(inventory, playbooks, labels, passwords, drafting, new Opener());
    }

    private static final class Opener implements Importer.Opener {

        @Override
        public List<Problem> errors(Path folder) {
            return WholeWorkspace.check(WorkspaceFacade.layered(Suil.open(folder)))
                    .checked()
                    .problems();
        }

        @Override
        public List<Mistake> mistakes(Path folder) {
            return WholeWorkspace.check(WorkspaceFacade.layered(Suil.open(folder)), Set.of(), Map.of(), Map.of())
                    .mistakes();
        }

        @Override
        public WorkspaceData data(Path folder) {
            return WorkspaceFacade.layered(Suil.open(folder)).data();
        }
    }
}
