package dev.suil.internal.types.source;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.write.FolderScripts;

/**
 * Shell functions that move a finished tree from the private folder of {@link FolderScripts#STAGE} into the current
 * folder, which may already contain files. Existing directories keep their owners and modes. If something fails, the
 * old state is restored: {@code suil_save_tree} finds conflicts before anything is moved, and keeps what will be
 * replaced.
 */
public final class TreeMerge {

    /**
     * {@code suil_save_tree} links the files that will be replaced to {@code old}, and records in {@code fresh} what is
     * new. {@code suil_move_tree} moves the content of {@code new}, and {@code suil_restore_tree} undoes that. Each
     * function runs in its own subshell, so that it can call itself for a folder.
     */
    public static final String FUNCTIONS = FolderScripts.REMOVE + Bundled.script(TreeMerge.class, "tree-merge.sh");

    /** Creates and enters the folder {@code $path}. If the script fails while {@code $moving} is set, the old files return. */
    public static final String START = Bundled.script(TreeMerge.class, "archive-start.sh");

    private TreeMerge() {}
}
