package dev.suil.internal.types.base;

import dev.suil.internal.support.text.Bundled;
import dev.suil.resource.Command;
import dev.suil.resource.Sh;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The scripts that change a file. A process that reads the path sees the old file or the complete new one. It never
 * sees new content with the wrong owner or mode.
 */
public final class FileScripts {

    private FileScripts() {}

    /** Writes standard input to {@code path}; {@code fresh} has the attributes of a new file. */
    public static String write(String path, Attributes attributes, Attributes fresh, @Nullable Command validate) {
        return replace(path, attributes, fresh, validate, "cat > \"$tmp\"\n");
    }

    /** Puts a downloaded file in place. */
    static String fetch(
            String path, Attributes attributes, Attributes fresh, @Nullable Command validate, Fetched fetched) {
        return replace(path, attributes, fresh, validate, fetched.script("\"$tmp\""));
    }

    /**
     * Edits part of the file; see {@link FileEdit#script}. If the result is the same, the file is not touched. If
     * all lines end in CRLF, those line endings are preserved.
     */
    public static String edit(
            String path, boolean create, Attributes fresh, @Nullable Command validate, FileEdit edit) {
        String missing = create ? ": > \"$old\"" : "suil_fail \"$path does not exist\"";
        String produce = """
                in=./in old=./old
                cat > "$in"
                if [ -z "$was" ]; then
                  %s
                elif [ -f "$was" ] && [ ! -L "$was" ]; then
                  cat "$was" > "$old"
                else
                  suil_fail "$path is not a regular file, so it cannot be edited"
                fi
                """.formatted(missing)
                + Bundled.script(FileScripts.class, "edit-start.sh")
                + edit.script()
                + Bundled.script(FileScripts.class, "edit-end.sh");
        String done = edit.removes() ? "[ -e " + Sh.quote(path) + " ] || exit 0\n" : "";
        return done + replace(path, Attributes.ANY, fresh, validate, produce);
    }

    /** Replaces {@code path} with the file that {@code produce} writes to {@code $tmp}. */
    public static String replace(
            String path, Attributes attributes, Attributes fresh, @Nullable Command validate, String produce) {
        return enter(path)
                + Bundled.script(FileScripts.class, "replace-start.sh")
                + produce
                + """
                if [ -f "$was" ] && [ ! -L "$was" ]; then
                  suil_keep "$was" "$tmp"
                """
                + attributes.script("\"$tmp\"").indent(2)
                + "else\n"
                + fresh.script("\"$tmp\"").indent(2)
                + "fi\n"
                + (validate == null ? "" : validation(path, validate))
                + "suil_place \"$name\"\n";
    }

    /** Sets the attributes of a file, and creates an empty one if there is none. */
    public static String attributes(String path, Attributes attributes, Attributes fresh) {
        return enter(path) + """
                ! suil_is_folder "./$name" || suil_fail "$path is a directory"
                suil_stage
                if suil_is "../$name"; then
                  suil_pin "$name"
                  [ -f "$was" ] && [ ! -L "$was" ] ||
                    suil_fail "$path is not a regular file"
                """ + attributes.script("\"$was\"").indent(2) + """
                else
                  : > "./new/$name"
                """
                + fresh.script("\"./new/$name\"").indent(2) + """
                  suil_place "$name"
                fi
                """;
    }

    public static String remove(String path) {
        return enterToRemove(path) + """
                ! suil_is_folder "./$name" || suil_fail "$path is a directory; a directory resource removes it"
                rm -f -- "./$name"
                """;
    }

    /** Changes to the parent folder of {@code path}, and sets {@code $name} to the name of the file in it. */
    public static String enter(String path) {
        return "path=" + Sh.quote(path) + " name=" + Sh.quote(path.substring(path.lastIndexOf('/') + 1)) + "\n"
                + FolderScripts.STAGE + "suil_enter " + Sh.quote(Check.parent(path)) + "\n";
    }

    /** Like {@link #enter}, but the script ends if {@code path} does not exist. */
    public static String enterToRemove(String path) {
        return "[ -d " + Sh.quote(Check.parent(path)) + " ] || exit 0\n" + enter(path)
                + "suil_is \"./$name\" || exit 0\n";
    }

    /**
     * Runs {@code validate} with the path of the new file in place of {@code %s}. If other users can write to the
     * folder, the file is accessed through {@code /proc}, so they cannot swap it. Otherwise the folder's other files
     * are linked next to the new file, because its include directives may refer to them.
     */
    private static String validation(String path, Command validate) {
        String folder = Check.parent(path);
        String file = "/new/" + path.substring(path.lastIndexOf('/') + 1);
        return """
                rm -f in old was
                chmod 711 . new
                if suil_own ..; then
                  ln -s ../../* new/ 2>/dev/null || :
                """
                + validation(validate, folder.equals("/") ? "/" : folder + "/", "\"$stage\"", file)
                + "else\n  read -r pid rest </proc/self/stat\n"
                + validation(validate, "/proc/", "\"$pid\"", "/fd/8" + file)
                + "fi\n";
    }

    /** Quotes the path only if necessary, so that a simple path still works if the command already quotes it. */
    private static String validation(Command validate, String before, String variable, String after) {
        if (validate.shell()) {
            String word = Sh.quote(Sh.quote(before)) + variable + Sh.quote(Sh.quote(after));
            return "sh -c " + filled(validate.words().get(0), word) + " </dev/null\n";
        }
        String word = Sh.quote(before) + variable + Sh.quote(after);
        return "env -- "
                + validate.words().stream().map(text -> filled(text, word)).collect(Collectors.joining(" "))
                + " </dev/null\n";
    }

    private static String filled(String text, String word) {
        return Arrays.stream(text.split("%s", -1))
                .map(piece -> piece.isEmpty() ? "" : Sh.quote(piece))
                .collect(Collectors.joining(word));
    }
}
