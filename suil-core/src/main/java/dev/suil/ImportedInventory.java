package dev.suil;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The result of an {@link InventoryImport}.
 *
 * @param written the files, relative to the workspace
 * @param roles the number of nodes by role
 * @param labels the values by label
 * @param notes what the user should review, the most important kind first
 */
public record ImportedInventory(
        List<String> written, Map<String, Integer> roles, Map<String, List<String>> labels, List<Note> notes) {

    public ImportedInventory {
        written = List.copyOf(written);
        roles = Collections.unmodifiableMap(new TreeMap<>(roles));
        labels = Collections.unmodifiableMap(new TreeMap<>(labels));
        notes = List.copyOf(notes);
    }

    /**
     * A part of the inventory that the import omitted or changed.
     *
     * @param message the same for all notes of a kind
     * @param place its location in the Ansible files
     * @param path where it is in the data, or would be; the root for none
     * @param file the workspace file that contains it, or should contain it; empty for none
     */
    public record Note(String message, String hint, Origin place, KeyPath path, String file) {}
}
