package dev.suil.internal.types.write;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.write.Effect.Placed;
import dev.suil.internal.types.write.Effect.PlacedFile;
import dev.suil.internal.types.write.Effect.PlacedFolder;
import dev.suil.internal.types.write.Effect.PlacedLink;
import dev.suil.resource.Bytes;
import dev.suil.resource.Command;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The calls of {@code place.sh} that place one path or many. A process that reads a path sees the old file or the
 * complete new one, and never new content with the wrong owner or mode.
 *
 * <p>A new path is in the folder of the first path, or in a new folder of the list. A file that is replaced may be
 * anywhere on that file system. Several paths arrive as one archive.
 */
public final class PathScript {

    /** The status of a script that has changed nothing, because a file is not the one that its edit was planned for. */
    public static final int OUTDATED = 76;

    /** What the script prints after the output of a validation that has failed. */
    public static final String REJECTED = "suil: rejected by its validation";

    /** Starts the name of a folder in the archive whose files belong in another folder. */
    public static final String ASIDE = ".suil.";

    /** Stands for {@link #FUNCTIONS}, which would fill the memory in a plan of many files. No script has a NUL. */
    private static final String LEFT_OUT = "\0place\n";

    public static final String FUNCTIONS =
            FolderScripts.MAKE + Attributes.chownFunction() + Bundled.script(PathScript.class, "place.sh");

    /** 0755, but a folder that has inherited the setgid bit keeps it. */
    private static final String FOLDER_MODE = "u+rwx,go+rx,go-w";

    private static final int DIGEST_LENGTH = 64;

    private final List<? extends Placed> paths;
    private final String top;
    private final StringBuilder calls = new StringBuilder();
    private final List<Bytes> input = new ArrayList<>();

    /** The name of each path below {@code ./new}. */
    private final Map<String, String> staged = new HashMap<>();

    /** The names of the replaced files outside {@link #top}, by their folder. */
    private final Map<String, List<String>> elsewhere = new LinkedHashMap<>();

    private final Map<String, String> aside = new LinkedHashMap<>();

    private PathScript(List<? extends Placed> paths) {
        this.paths = paths;
        this.top = Check.parent(paths.get(0).path());
        for (Placed one : paths) {
            String folder = Check.parent(one.path());
            String name = name(one.path());
            if (staged.containsKey(folder)) {
                name = staged(folder) + "/" + name;
            } else if (!folder.equals(top)) {
                elsewhere.computeIfAbsent(folder, any -> new ArrayList<>()).add(name);
                name = aside.computeIfAbsent(folder, any -> ASIDE + aside.size()) + "/" + name;
            }
            staged.put(one.path(), name);
        }
    }

    public static Operation operation(String summary, List<? extends Placed> paths) {
        return new PathScript(paths).written(summary, "");
    }

    /**
     * Does the work of several operations. It fails if the host is not as they expect.
     *
     * @param cutOff the status for a failure after some paths were placed. Any other failure has changed nothing
     */
    public static Operation group(String summary, List<Placed> paths, int cutOff) {
        return new PathScript(paths).written(summary, Integer.toString(cutOff));
    }

    /** Puts the functions into a script. */
    public static String whole(String script) {
        return script.replace(LEFT_OUT, FUNCTIONS);
    }

    public static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** The content that is sent for a path. */
    public static Bytes bytes(Placed path) {
        NewContent content = path instanceof PlacedFile file ? file.content() : null;
        if (content instanceof NewContent.Sent sent) {
            return sent.bytes();
        }
        return content instanceof NewContent.Edited edited && edited.after() != null ? edited.after() : Bytes.of("");
    }

    private Operation written(String summary, String cutOff) {
        Placed first = paths.get(0);
        boolean only = paths.size() == 1;
        calls.append("only=" + (only ? "yes" : "") + " outdated=" + OUTDATED + " cut_off=" + cutOff + "\n");
        if (cutOff.isEmpty()) {
            endEarly(first);
        }
        call(first instanceof PlacedFolder ? "suil_begin_making" : "suil_begin", top);
        inspect();
        folders();
        if (only) {
            content(first);
        } else {
            archive();
        }
        attributes();
        if (only) {
            if (first instanceof PlacedFile file && file.validate() != null) {
                validation(file.path(), file.validate());
            }
            call("suil_place", name(first.path()));
        } else {
            call("suil_place_all");
            aside.forEach((folder, name) -> call("suil_place_elsewhere", name, folder));
        }
        Operation operation = Operation.of(summary, LEFT_OUT + calls);
        return input.isEmpty()
                ? operation
                : operation.withInput(input.size() == 1 ? input.get(0) : Bytes.joining(input));
    }

    /** The cases in which nothing is placed. */
    private void endEarly(Placed only) {
        if (only instanceof PlacedFolder folder) {
            call("suil_adjust_folder", folder.path(), owners(folder.attributes()), mode(folder.attributes()));
        } else if (only instanceof PlacedFile file
                && file.content() instanceof NewContent.Edited edited
                && edited.edit().removes()) {
            calls.append("[ -e " + Sh.quote(file.path()) + " ] || exit 0\n");
        }
    }

    /** Checks what is at the paths, and holds on to the files that are replaced. */
    private void inspect() {
        List<String> folders = new ArrayList<>();
        List<String> files = new ArrayList<>();
        for (Placed one : paths) {
            String name = staged(one.path());
            if (name.contains("/")) {
                continue;
            }
            if (one instanceof PlacedLink link) {
                call("suil_may_link", name, Boolean.toString(link.force()));
            } else {
                (one instanceof PlacedFile ? files : folders).add(name);
            }
        }
        callFor(folders, "suil_free");
        callFor(files, "suil_pin_here");
        callFor(List.copyOf(aside.values()), "suil_set_aside");
        elsewhere.forEach((folder, names) ->
                callFor(names, "suil_pin_elsewhere", Objects.requireNonNull(aside.get(folder)), folder));
        for (Placed one : paths) {
            if (one instanceof PlacedFile file && file.content() instanceof NewContent.Edited edited) {
                // A digest can give away a secret, so it is no part of the script.
                Bytes before = edited.before();
                input.add(
                        edited.after() == null
                                ? Bytes.of("unknown")
                                : before == null
                                        ? Bytes.of("none")
                                        : Bytes.computed(DIGEST_LENGTH, () -> Bytes.of(before.sha256())));
                input.add(Bytes.of(edited.isDone() ? " done\n" : "\n"));
                call("suil_unchanged", staged(one.path()), one.path());
            }
        }
    }

    /** Creates the folders with one call for the same attributes, but each after its parent. */
    private void folders() {
        List<Attributes> kinds = new ArrayList<>();
        List<List<String>> names = new ArrayList<>();
        Map<String, Integer> turns = new HashMap<>();
        for (Placed one : paths) {
            if (one instanceof PlacedFolder folder) {
                int turn = kinds.lastIndexOf(folder.attributes());
                if (turn < turns.getOrDefault(Check.parent(one.path()), 0)) {
                    turn = kinds.size();
                    kinds.add(folder.attributes());
                    names.add(new ArrayList<>());
                }
                turns.put(one.path(), turn);
                names.get(turn).add("new/" + staged(one.path()));
            }
        }
        for (int turn = 0; turn < kinds.size(); turn++) {
            Attributes kind = kinds.get(turn);
            callFor(names.get(turn), "suil_folders", owners(kind), kind.mode() == null ? FOLDER_MODE : mode(kind));
        }
    }

    private void content(Placed only) {
        String name = name(only.path());
        if (only instanceof PlacedLink link) {
            call("suil_link", link.target(), name);
        } else if (only instanceof PlacedFile file) {
            Attributes kept = file.attributes();
            if (file.content() instanceof NewContent.Produced produced) {
                call("suil_produce", name);
                calls.append(produced.script());
                Stream.ofNullable(produced.input()).forEach(input::add);
            } else if (file.content() instanceof NewContent.Untouched) {
                call("suil_adjust_file", name, owners(kept), mode(kept), rights(kept));
            } else if (file.content() instanceof NewContent.Sent sent && sent.isStreamed()) {
                input.add(sent.bytes());
                call(
                        "suil_receive",
                        name,
                        Long.toString(sent.bytes().length()),
                        Messages.text("GivenContent.incomplete"));
            } else {
                input.add(bytes(file));
                call("suil_receive", name);
            }
        }
    }

    private void archive() {
        Tar tar = new Tar();
        for (Placed one : paths) {
            if (one instanceof PlacedLink link) {
                tar.addLink(staged(one.path()), link.target());
            } else if (one instanceof PlacedFile) {
                tar.addFile(staged(one.path()), bytes(one));
            }
        }
        if (!paths.stream().allMatch(PlacedFolder.class::isInstance)) {
            input.add(tar.content());
            call("suil_unpack");
        }
    }

    /** Sets every mode, since a default ACL narrows the mode with which a path is created. */
    private void attributes() {
        Map<List<String>, List<String>> alike = new LinkedHashMap<>();
        for (Placed one : paths) {
            List<String> call;
            if (one instanceof PlacedFile file) {
                Attributes kept = file.attributes();
                call = List.of(
                        "suil_files", owners(kept), mode(kept), rights(kept), owners(file.fresh()), mode(file.fresh()));
            } else if (one instanceof PlacedLink link) {
                call = List.of("suil_set", owners(link.attributes()), "", "");
            } else {
                continue;
            }
            alike.computeIfAbsent(call, any -> new ArrayList<>()).add("new/" + staged(one.path()));
        }
        call("suil_keep_all");
        alike.forEach((call, names) -> callFor(names, call.toArray(String[]::new)));
    }

    /**
     * Runs {@code validate} with the path of the new file in place of {@code %s}. If other users can write to the
     * folder, that path leads through {@code /proc}, so they cannot swap the file.
     */
    private void validation(String path, Command validate) {
        String file = "/new/" + name(path);
        calls.append("if suil_show; then\nsuil_validate "
                + validation(validate, top.equals("/") ? "/" : top + "/", "\"$stage\"", file) + "else\n"
                + validation(validate, "/proc/", "\"$pid\"", "/fd/8" + file) + "fi </dev/null\n");
    }

    /** Quotes the path only if necessary, so that a simple path still works if the command already quotes it. */
    private static String validation(Command validate, String before, String variable, String after) {
        String word = validate.shell()
                ? Sh.quote(Sh.quote(before)) + variable + Sh.quote(Sh.quote(after))
                : Sh.quote(before) + variable + Sh.quote(after);
        return validate.words().stream()
                .map(text -> Arrays.stream(text.split("%s", -1))
                        .map(piece -> piece.isEmpty() ? "" : Sh.quote(piece))
                        .collect(Collectors.joining(word)))
                .collect(Collectors.joining(" ", validate.shell() ? "sh -c " : "env -- ", " || suil_rejected $?\n"));
    }

    private String staged(String path) {
        return Objects.requireNonNull(staged.get(path));
    }

    /** The first three arguments of {@code suil_set}. */
    public static String setting(Attributes attributes, boolean newFolder) {
        String mode = newFolder && attributes.mode() == null ? FOLDER_MODE : mode(attributes);
        return Sh.words(List.of(owners(attributes), mode, rights(attributes)));
    }

    private static String owners(Attributes attributes) {
        return Objects.toString(attributes.owner(), "") + (attributes.group() == null ? "" : ":" + attributes.group());
    }

    /** With five digits, {@code chmod} also clears the special bits of a folder. */
    private static String mode(Attributes attributes) {
        return attributes.mode() == null ? "" : "0" + attributes.mode();
    }

    private static String rights(Attributes attributes) {
        return attributes.program() ? "yes" : "";
    }

    private void call(String... words) {
        calls.append(Sh.words(List.of(words))).append('\n');
    }

    private void callFor(List<String> names, String... words) {
        if (!names.isEmpty()) {
            call(Stream.concat(Stream.of(words), names.stream()).toArray(String[]::new));
        }
    }
}
