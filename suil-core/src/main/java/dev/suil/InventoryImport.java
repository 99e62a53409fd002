package dev.suil;

import dev.suil.internal.importing.Importer;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Names;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Turns an Ansible inventory into layers, roles and labels. Immutable.
 *
 * <pre>{@code
 * InventoryImport.of(Path.of("hosts.ini")).withLabel("env", List.of("prod", "test")).into(folder);
 * }</pre>
 */
public final class InventoryImport {

    private final Path inventory;
    private final Optional<Path> playbooks;
    private final Map<String, List<String>> labels;
    private final List<String> passwords;
    private final List<String> recipients;

    private InventoryImport(
            Path inventory,
            Optional<Path> playbooks,
            Map<String, List<String>> labels,
            List<String> passwords,
            List<String> recipients) {
        this.inventory = inventory;
        this.playbooks = playbooks;
        this.labels = labels;
        this.passwords = List.copyOf(passwords);
        this.recipients = List.copyOf(recipients);
    }

    /** An import of an inventory file, or of a folder of them. */
    public static InventoryImport of(Path inventory) {
        return new InventoryImport(
                inventory.toAbsolutePath().normalize(), Optional.empty(), Map.of(), List.of(), List.of());
    }

    /**
     * Returns a copy that reads the playbooks in {@code folder}, instead of searching near the inventory.
     *
     * @throws SuilException if the folder does not exist
     */
    public InventoryImport withPlaybooks(Path folder) {
        return new InventoryImport(
                inventory, Optional.of(Rejections.requireFolder(folder)), labels, passwords, recipients);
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
        return new InventoryImport(inventory, playbooks, more, passwords, recipients);
    }

    /** Returns a copy that decrypts Ansible Vault values and encrypts them with age. This needs a recipient. */
    public InventoryImport withVaultPasswords(List<String> passwords) {
        return new InventoryImport(inventory, playbooks, labels, passwords, recipients);
    }

    /** Returns a copy that encrypts to these public keys, in addition to those of the workspace. */
    public InventoryImport withRecipients(List<String> recipients) {
        return new InventoryImport(inventory, playbooks, labels, passwords, recipients);
    }

    /**
     * Writes the new files into an existing folder: all of them or none. Creates a workspace there if it has none.
     *
     * @throws SuilException if the inventory is invalid or empty, a file exists, or the hierarchy lacks a layer
     * @throws IOException if a file cannot be written
     */
    public ImportedInventory into(Path workspace) throws IOException {
        WorkspaceSecrets secrets = WorkspaceSecrets.of(workspace).withRecipients(recipients);
        Optional<Recipients> all =
                passwords.isEmpty() ? secrets.allRecipients() : Optional.of(secrets.requireRecipients());
        return new Importer(workspace.toAbsolutePath().normalize(), all)
                .ansible(inventory, playbooks, labels, passwords);
    }
}
