package dev.suil;

import java.util.List;

/**
 * The result of an {@link InventoryImport} with playbooks.
 *
 * @param modules the drafted modules, in the order of the plays
 */
public record ImportedProject(ImportedInventory inventory, List<ImportedModule> modules) {

    public ImportedProject {
        modules = List.copyOf(modules);
    }
}
