package dev.suil.internal.types.write;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.OtherUsers;
import dev.suil.resource.Sh;
import java.util.List;

/**
 * Shell functions for work in folders that other users own. Such a user can replace any name in the folder at any
 * moment, so a script never uses a path. It enters the folder once, so replacing a name later has no effect. It then
 * creates new files in a private folder there. Every type that writes, removes or changes owners uses these functions.
 */
public final class FolderScripts {

    /**
     * {@code suil_stage} creates a private folder in the current one and enters it: {@code ..} is then the folder that
     * others may own. {@code suil_place NAME} moves the finished {@code ./new/NAME} there, and replaces a file or link.
     * The private folder is removed when the script ends, after {@code suil_undo} if the script failed.
     * {@code suil_pin NAME} sets {@code $was} to a name of the file {@code ../NAME} that others cannot replace.
     *
     * <p>{@code suil_alone PATH ADVICE} is for programs that use paths, such as {@code mount}: it ends the script if
     * another user can change a folder above the path.
     */
    public static final String STAGE = OtherUsers.ENTER + Bundled.script(FolderScripts.class, "stage.sh");

    /**
     * {@code suil_make PATH [parent]} creates a missing folder and the missing folders above it in one step. In a user's
     * home, those above it get that user as their owner, and with {@code parent} the folder itself too. If the
     * script fails, the folders that it created for {@code $path} are removed again if they are empty.
     * {@code suil_unmake PATH} does so at once.
     */
    public static final String MAKE = STAGE + Bundled.script(FolderScripts.class, "make.sh");

    /**
     * {@code suil_remove NAME} removes an entry of the current folder with everything in it, but only on the same file
     * system.
     */
    public static final String REMOVE = Bundled.script(FolderScripts.class, "remove.sh");

    private FolderScripts() {}

    /**
     * Runs {@code action} for each {@code $entry} that {@code find} finds. An entry is a path under the current folder.
     * It can be replaced at any moment, so the action must change to the folder where it works with
     * {@code suil_at FOLDER}. That fails if the folder no longer exists.
     *
     * @param find the command and its arguments; the search starts at {@code .}
     */
    public static String each(List<String> find, String action) {
        // find would replace braces anywhere in the script.
        String code = (REMOVE + Bundled.script(FolderScripts.class, "each.sh") + "for entry do\n" + action + "done")
                .replace("{}", "{\"\"}");
        return Sh.words(find) + " -exec sh -c " + Sh.quote(code) + " sh \"${PWD%/}\" {} +";
    }

    /** Returns {@code path} as {@code find .} prints it when run in {@code folder}. */
    public static String below(String folder, String path) {
        return "." + path.substring(folder.length());
    }
}
