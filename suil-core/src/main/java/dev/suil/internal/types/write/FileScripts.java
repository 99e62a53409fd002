package dev.suil.internal.types.write;

import dev.suil.internal.types.fields.Check;
import dev.suil.resource.Sh;

/** The scripts that enter the folder of a file, or remove a file. {@link PathScript} writes files. */
public final class FileScripts {

    private FileScripts() {}

    public static String remove(String path) {
        return enterToRemove(path) + """
                ! suil_is_folder "./$name" || suil_fail "$path is a directory; a directory resource removes it"
                rm -f -- "./$name"
                """;
    }

    /** Changes to the parent folder of {@code path}, and sets {@code $name} to the name of the file in it. */
    public static String enter(String path) {
        return "path=" + Sh.quote(path) + " name=" + Sh.quote(PathScript.name(path)) + "\n" + FolderScripts.STAGE
                + "suil_enter " + Sh.quote(Check.parent(path)) + "\n";
    }

    /** Like {@link #enter}, but the script ends if {@code path} does not exist. */
    public static String enterToRemove(String path) {
        return "[ -d " + Sh.quote(Check.parent(path)) + " ] || exit 0\n" + enter(path)
                + "suil_is \"./$name\" || exit 0\n";
    }
}
