package dev.suil.internal.importer.playbook;

import dev.suil.InventoryImport;
import dev.suil.data.Origin;
import java.util.List;

/**
 * A module that an {@link InventoryImport} has drafted from a role, or from the tasks of a play.
 *
 * @param tasks the number of its tasks and handlers, with those that are gaps
 * @param gaps empty if the module is complete
 */
public record ImportedModule(String name, int tasks, List<Gap> gaps) {

    public ImportedModule {
        gaps = List.copyOf(gaps);
    }

    /**
     * A task that was not translated. A node that needs it fails before any change.
     *
     * @param place the task in the Ansible files
     * @param reason why, and what to write instead
     * @param target the {@code assert} that stands for it in the workspace
     */
    public record Gap(Origin place, String reason, Origin target) {}
}
