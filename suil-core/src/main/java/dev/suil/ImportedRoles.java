package dev.suil;

import java.util.List;
import java.util.Set;

/**
 * The result of an {@link InventoryImport}, for a team that moves one role at a time.
 *
 * @param remaining the modules that the other roles would become, those with the fewest blocking gaps first. They were not written
 * @param blocking the gaps of both kinds of module that the data of a node reaches
 * @param added whether the workspace had the nodes already
 */
public record ImportedRoles(
        ImportedProject project, List<ImportedModule> remaining, Set<ImportedModule.Gap> blocking, boolean added) {

    public ImportedRoles {
        remaining = List.copyOf(remaining);
        blocking = Set.copyOf(blocking);
    }
}
