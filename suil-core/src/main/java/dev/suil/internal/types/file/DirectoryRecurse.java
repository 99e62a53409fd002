package dev.suil.internal.types.file;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.base.Attributes;
import dev.suil.internal.types.base.Check;
import dev.suil.internal.types.base.FileKey;
import dev.suil.internal.types.base.FileState;
import dev.suil.internal.types.base.FileState.Type;
import dev.suil.internal.types.base.FilesSource;
import dev.suil.internal.types.base.FolderScripts;
import dev.suil.internal.types.base.MountedBelow;
import dev.suil.internal.types.base.OtherUsers;
import dev.suil.internal.types.base.Trees;
import dev.suil.resource.Change;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Mode;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Sets the owner and group of everything in a directory, and the mode of the folders in it. */
final class DirectoryRecurse {

    private DirectoryRecurse() {}

    /** The entries that differ from the desired owner, group or mode. */
    static Fact<Trees.Key, Trees.Entries> others(String path, Attributes attributes) {
        return new Fact<>(
                Trees.INSTANCE, new Trees.Key(path, attributes.owner(), attributes.group(), attributes.mode()));
    }

    static void plan(
            DirectoryResource directory,
            Facts facts,
            boolean force,
            List<Change> changes,
            List<Operation> operations,
            Map<Fact<?, ?>, Object> predicted) {
        Attributes attributes = directory.attributes();
        Set<String> mounted = MountedBelow.points(directory.path(), facts);
        mounted.remove(directory.path());
        Trees.Entries is = facts.get(others(directory.path(), attributes));
        Set<String> differing = new TreeSet<>(is.paths());
        boolean settled = is.settled();
        for (Fact<FileKey, FileState> below : FilesSource.below(directory.path(), facts)) {
            FileState state = facts.get(below);
            settled &= state.type() != Type.UNKNOWN;
            if (state.type() != Type.ABSENT && state.type() != Type.UNKNOWN) {
                // Earlier planned operations count too: a file that they will create is not in the listing.
                if (!attributes.over(state).equals(state)) {
                    differing.add(below.key().path());
                }
                predicted.put(below, attributes.over(state));
            }
        }
        differing.removeIf(path -> MountedBelow.holds(mounted, path));
        if (!differing.isEmpty() || !settled) {
            String what = differing.isEmpty()
                    ? Messages.text("Change.unknown")
                    : DirectoryPurge.shown(directory.path(), differing);
            changes.add(new Change.Attribute("in it", what, Messages.text("Change.asDeclared")));
        } else if (!force) {
            return;
        }
        operations.add(Operation.of(
                Messages.text("DirectoryRecurse.setAttributes", directory.path()),
                script(directory.path(), attributes, mounted)));
        predicted.put(others(directory.path(), attributes), Trees.Entries.NONE);
    }

    /** The rights are not put back: a user's own setuid program would then run as the new owner. */
    static List<String> risks(DirectoryResource directory, Facts facts) {
        Set<String> mounted = MountedBelow.points(directory.path(), facts);
        mounted.remove(directory.path());
        Set<String> programs = new TreeSet<>(
                facts.get(others(directory.path(), directory.attributes())).privileged());
        programs.removeIf(path -> MountedBelow.holds(mounted, path));
        if (programs.isEmpty()) {
            return List.of();
        }
        String names = programs.stream()
                .map(path -> path.substring(directory.path().length() + 1))
                .collect(Collectors.joining(", "));
        return List.of(Messages.text("DirectoryRecurse.lostRights", directory.path(), names));
    }

    private static String script(String path, Attributes attributes, Set<String> mounted) {
        // Owner and group are first set on a temporary file. An unknown name then fails before anything is changed.
        StringBuilder script = new StringBuilder("probe=$(mktemp)\ntrap 'rm -f \"$probe\"' EXIT\n")
                .append(new Attributes(attributes.owner(), attributes.group(), null).script("\"$probe\""))
                .append(OtherUsers.ENTER)
                .append(MountedBelow.guardBelow(path, mounted))
                .append("suil_enter ")
                .append(Sh.quote(path))
                .append('\n');
        if (attributes.owner() != null) {
            script.append(owners(path, mounted, "-user", "chown", attributes.owner()));
        }
        if (attributes.group() != null) {
            script.append(owners(path, mounted, "-group", "chgrp", attributes.group()));
        }
        if (attributes.mode() != null) {
            List<String> words =
                    find(path, mounted, Trees.otherMode(attributes.mode()).toArray(String[]::new));
            script.append(each(path, words, "  ! suil_at \"$entry\" || " + chmod(attributes.mode()) + " || exit 1\n"));
        }
        return script.toString();
    }

    /** The command that sets the mode of the current folder. Five digits also remove special bits. */
    private static String chmod(String mode) {
        Mode wanted = new Mode(mode);
        String bits = "0$(stat -c %a .) & 0" + FileState.modeText(wanted.of(07777, true)) + " | 0"
                + FileState.modeText(wanted.of(0, true));
        return "chmod \"$(printf %05o $((" + bits + ")))\" .";
    }

    /** Changes all entries of a folder at once, except mount points. */
    private static String owners(String path, Set<String> mounted, String test, String program, String owner) {
        StringBuilder action = new StringBuilder("""
                  folder=${entry%/*}
                  [ "$folder" != "$last" ] && suil_at "$folder" || continue
                  last=$folder
                  set --
                """);
        for (String point : mounted) {
            String folder = FolderScripts.below(path, Check.parent(point));
            String name = point.substring(point.lastIndexOf('/') + 1);
            action.append("  [ \"$folder\" != " + Sh.quote(folder) + " ] || set -- \"$@\" ! -name "
                    + Sh.quote(DirectoryPurge.literal(name)) + "\n");
        }
        List<String> change = List.of("!", test, owner, "-exec", program, "-h", owner);
        action.append("  find . -mindepth 1 -maxdepth 1 \"$@\" " + Sh.words(change) + " {} + || exit 1\n");
        return each(path, find(path, mounted, "!", test, owner), action.toString());
    }

    private static String each(String path, List<String> find, String action) {
        return FolderScripts.each(find, action) + " || suil_fail "
                + Sh.quote(Messages.text("DirectoryRecurse.partlyChanged", path)) + "\n";
    }

    private static List<String> find(String path, Set<String> mounted, String... what) {
        List<String> words = new ArrayList<>(List.of("find", ".", "-xdev", "-mindepth", "1"));
        DirectoryPurge.any(path, mounted, "-prune", words);
        words.addAll(List.of(what));
        return words;
    }
}
