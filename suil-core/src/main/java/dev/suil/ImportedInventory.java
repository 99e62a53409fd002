package dev.suil;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The result of an {@link InventoryImport}. Immutable. Only suil implements this interface. */
public interface ImportedInventory {

    /** A part of the Ansible files that the import omitted or changed. */
    interface Note {
        /** The same for all notes of a kind. */
        String message();

        /** What to do about it. For a gap: why the task was not translated, and what to write instead. */
        String hint();

        /** Its location in the Ansible files. */
        Origin place();

        /** Where it is in the data, or would be; the root for none. */
        KeyPath path();

        /** The workspace file that contains it, or should contain it; empty for none. */
        String file();

        /** Whether this is a gap that the data of a node reaches. Such a node fails before any change. */
        boolean blocking();
    }

    /** The files, relative to the workspace. */
    List<String> written();

    /** The number of nodes by role. */
    Map<String, Integer> roles();

    /** The values by label. */
    Map<String, List<String>> labels();

    /** What the user should review, the most important kind first. */
    List<Note> notes();

    /** Whether the workspace had the nodes already, so that the import added roles to it. */
    boolean added();

    /** The names of the drafted modules, in the order of the plays. */
    List<String> modules();

    /** The modules that the other roles would become, those with the fewest blocking gaps first. They were not written. */
    List<String> remaining();

    /**
     * The tasks that were not translated; empty if the module is complete.
     *
     * @param module one of {@link #modules} or {@link #remaining}
     */
    List<Note> gaps(String module);

    /** The number of tasks and handlers of such a module, with its gaps. */
    int tasks(String module);

    /** The document of {@code suil import ansible --json}, in plain maps and lists. */
    Map<String, @Nullable Object> toJava();

    /** Writes that document, and flushes {@code out}, which stays open. */
    void write(OutputStream out) throws IOException;
}
