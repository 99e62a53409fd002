package dev.suil.internal.released;

import dev.suil.internal.released.stored.ReleasedText;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.base.Attributes;
import dev.suil.internal.types.base.Check;
import dev.suil.internal.types.base.Effect;
import dev.suil.internal.types.base.Effect.PlacedFile;
import dev.suil.internal.types.base.FileScripts;
import dev.suil.internal.types.base.FolderScripts;
import dev.suil.internal.types.base.NewContent;
import dev.suil.internal.types.base.PathScript;
import dev.suil.internal.types.base.Tar;
import dev.suil.resource.Bytes;
import dev.suil.resource.Command;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The operations with which suil 0.2.0 to 0.4.0 wrote paths.  */
public final class ReleasedOperations {

    /** For the digests of 0.2.0, which cover all scripts. */
    public static final ReleasedOperations OLDER = new ReleasedOperations(ReleasedText::olderScript);

    /** For later digests of a custom type that uses a built-in one. They leave out the scripts that were files. */
    public static final ReleasedOperations WITHOUT_SCRIPTS = new ReleasedOperations(name -> "");

    /** Gives the text of a script that suil no longer has. */
    private final UnaryOperator<String> gone;

    private ReleasedOperations(UnaryOperator<String> gone) {
        this.gone = gone;
    }

    /** Returns {@code now} with the script and the input that it had. */
    public Operation of(Operation now) {
        List<? extends Effect> effects = Effect.in(now);
        Effect effect = effects.isEmpty() ? null : effects.get(0);
        if (effects.size() > 1) {
            return joined(now, effects.stream().map(PlacedFile.class::cast).toList());
        } else if (effect instanceof Effect.Several several) {
            return several(now, several.parts());
        } else if (effect instanceof PlacedFile file) {
            return file.content() instanceof NewContent.Edited edited
                    ? with(now, edit(file, edited), ReleasedEdits.input(edited.edit()))
                    : with(now, file(file), now.inputBytes());
        } else if (effect instanceof Effect.PlacedLink link) {
            return with(now, link(link), null);
        }
        return effect instanceof Effect.PlacedFolder folder ? with(now, folder(folder), null) : now;
    }

    private static Operation with(Operation now, String script, @Nullable Bytes input) {
        return new Operation(now.summary(), script, null, null, now.user(), null, null, input);
    }

    /** A part of {@code AllOrNothing} has its own line in the input. Any other part has only its script. */
    private Operation several(Operation now, List<Operation> parts) {
        String rest = now.script();
        StringBuilder script = new StringBuilder();
        StringBuilder lines = new StringBuilder();
        boolean wrapped =
                rest.endsWith(parts.stream().map(ReleasedOperations::wrapped).collect(Collectors.joining()));
        for (Operation part : parts) {
            Operation old = of(part);
            String text = wrapped ? wrapped(part) : part.script();
            int at = rest.indexOf(text);
            script.append(rest, 0, at).append(wrapped ? wrapped(old) : old.script());
            rest = rest.substring(at + text.length());
            byte[] input = old.input();
            lines.append(input == null ? "" : Base64.getEncoder().encodeToString(input) + "\n");
        }
        return with(now, script + rest, wrapped ? Bytes.of(lines.toString()) : now.inputBytes());
    }

    private static String wrapped(Operation part) {
        return part.input() == null
                ? "(\n" + part.script() + ") </dev/null\n"
                : "suil_input | (\n" + part.script() + ")\n";
    }

    private String link(Effect.PlacedLink link) {
        return FileScripts.enter(link.path()) + "target=" + Sh.quote(link.target()) + " replace="
                + (link.force() ? "yes" : "no") + "\n" + gone.apply("link.sh")
                + link.attributes().script("\"./new/$name\"") + "suil_place \"$name\"\n";
    }

    private static String folder(Effect.PlacedFolder folder) {
        return "path=" + Sh.quote(folder.path()) + "\n" + FolderScripts.MAKE
                + """
                ! suil_is "$path" || suil_is_folder "$path" || suil_fail "$path exists and is not a directory"
                suil_make "$path" %s
                suil_enter "$path"
                """.formatted(folder.attributes().or("0755").mode())
                + folder.attributes().script(".");
    }

    private String file(PlacedFile file) {
        if (file.content() instanceof NewContent.Produced produced) {
            return replace(file, produced.script());
        } else if (file.content() instanceof NewContent.Sent sent) {
            String count = "[ \"$(stat -c %s \"$tmp\")\" = " + sent.bytes().length() + " ] || suil_fail "
                    + Sh.quote(Messages.text("GivenContent.incomplete")) + "\n";
            return replace(file, "cat > \"$tmp\"\n" + (sent.isStreamed() ? count : ""));
        }
        return FileScripts.enter(file.path()) + """
                ! suil_is_folder "./$name" || suil_fail "$path is a directory"
                suil_stage
                if suil_is "../$name"; then
                  suil_pin "$name"
                  [ -f "$was" ] && [ ! -L "$was" ] || suil_fail "$path is not a regular file"
                """
                + file.attributes().script("\"$was\"").indent(2) + "else\n  : > \"./new/$name\"\n"
                + file.fresh().script("\"./new/$name\"").indent(2) + "  suil_place \"$name\"\nfi\n";
    }

    private String edit(PlacedFile file, NewContent.Edited edited) {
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
                """.formatted(edited.create() ? ": > \"$old\"" : "suil_fail \"$path does not exist\"")
                + gone.apply("edit-start.sh")
                + ReleasedEdits.script(edited.edit(), gone)
                + gone.apply("edit-end.sh");
        return (edited.edit().removes() ? "[ -e " + Sh.quote(file.path()) + " ] || exit 0\n" : "")
                + replace(file, produce);
    }

    private String replace(PlacedFile file, String produce) {
        return FileScripts.enter(file.path()) + gone.apply("replace-start.sh") + produce
                + "if [ -f \"$was\" ] && [ ! -L \"$was\" ]; then\n  suil_keep \"$was\" \"$tmp\"\n"
                + file.attributes().script("\"$tmp\"").indent(2) + "else\n"
                + file.fresh().script("\"$tmp\"").indent(2) + "fi\n"
                + (file.validate() == null ? "" : validation(file.path(), file.validate())) + "suil_place \"$name\"\n";
    }

    private static String validation(String path, Command validate) {
        String folder = Check.parent(path);
        String file = "/new/" + PathScript.name(path);
        return """
                rm -f in old was
                chmod 711 . new
                if suil_own ..; then
                  ln -s ../../* new/ 2>/dev/null || :
                """ + validation(validate, folder.equals("/") ? "/" : folder + "/", "\"$stage\"", file)
                + "else\n  read -r pid rest </proc/self/stat\n"
                + validation(validate, "/proc/", "\"$pid\"", "/fd/8" + file) + "fi\n";
    }

    private static String validation(Command validate, String before, String variable, String after) {
        String word = validate.shell()
                ? Sh.quote(Sh.quote(before)) + variable + Sh.quote(Sh.quote(after))
                : Sh.quote(before) + variable + Sh.quote(after);
        return validate.words().stream()
                .map(text -> Arrays.stream(text.split("%s", -1))
                        .map(piece -> piece.isEmpty() ? "" : Sh.quote(piece))
                        .collect(Collectors.joining(word)))
                .collect(Collectors.joining(" ", validate.shell() ? "sh -c " : "env -- ", " </dev/null\n"));
    }

    private Operation joined(Operation now, List<PlacedFile> files) {
        Tar tar = new Tar();
        files.forEach(file -> tar.addFile(PathScript.name(file.path()), PathScript.bytes(file)));
        String script = FolderScripts.STAGE + "suil_enter "
                + Sh.quote(Check.parent(files.get(0).path())) + "\n"
                + gone.apply("joined-unpack.sh") + attributes(files, PlacedFile::fresh) + """
                set --
                for file in *; do
                  if [ -f "../../$file" ] && [ ! -L "../../$file" ]; then set -- "$@" "../../$file"; fi
                done
                if [ $# -gt 0 ]; then
                  was=../was
                  ln -- "$@" "$was/" 2>/dev/null || { suil_own ../.. && was=../..; }
                  for file do
                    file=${file##*/}
                    [ ! -f "$was/$file" ] || [ -L "$was/$file" ] || suil_keep "$was/$file" "$file"
                  done
                """
                + attributes(files, PlacedFile::attributes).indent(2) + "fi\n" + gone.apply("joined-place.sh");
        return with(now, script, tar.content());
    }

    private static String attributes(List<PlacedFile> files, Function<PlacedFile, Attributes> of) {
        Map<Attributes, List<String>> same = new LinkedHashMap<>();
        files.forEach(file ->
                same.computeIfAbsent(of.apply(file), any -> new ArrayList<>()).add(PathScript.name(file.path())));
        return same.entrySet().stream()
                .map(entry -> entry.getKey().script(Sh.words(entry.getValue())))
                .collect(Collectors.joining());
    }
}
