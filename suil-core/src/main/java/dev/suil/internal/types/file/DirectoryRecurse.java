package dev.suil.internal.types.file;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.PathAttributes;
import dev.suil.internal.types.facts.OtherUsers;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FileState.Type;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.MountedBelow;
import dev.suil.internal.types.paths.Trees;
import dev.suil.internal.types.write.FolderScripts;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Mode;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sets the owner and group of everything in a directory, and the mode of the folders in it, unless a nearer declaration does. */
final class DirectoryRecurse {

    private final String path;
    private final Attributes attributes;
    private final Set<String> mounted;
    private final List<Setting> settings = new ArrayList<>();

    /**
     * One of the three attributes.
     *
     * @param single the paths that have another value by their own declaration
     * @param deep the folders that have another value with all that is in them
     */
    private record Setting(Attributes only, Set<String> single, Set<String> deep) {
        boolean skips(String entry) {
            return single.contains(entry) || MountedBelow.holds(deep, entry);
        }
    }

    DirectoryRecurse(DirectoryResource directory, Facts facts) {
        path = directory.path();
        attributes = directory.attributes();
        mounted = MountedBelow.points(path, facts);
        mounted.remove(path);
        for (Attributes only : oneByOne(attributes)) {
            Setting setting = new Setting(only, new TreeSet<>(), new TreeSet<>(mounted));
            for (PathAttributes nearer : Objects.requireNonNullElse(directory.nearer(), List.<PathAttributes>of())) {
                Attributes own = nearer.attributes();
                if (differ(only.owner(), own.owner())
                        || differ(only.group(), own.group())
                        || differ(only.mode(), own.mode())) {
                    (nearer.deep() ? setting.deep : setting.single).add(nearer.path());
                }
            }
            settings.add(setting);
        }
    }

    private static boolean differ(@Nullable String one, @Nullable String other) {
        return one != null && other != null && !one.equals(other);
    }

    private static List<Attributes> oneByOne(Attributes all) {
        return Stream.of(
                        new Attributes(all.owner(), null, null),
                        new Attributes(null, all.group(), null),
                        new Attributes(null, null, all.mode()))
                .filter(only -> !only.equals(Attributes.ANY))
                .toList();
    }

    /** The entries that differ, for each of owner, group and mode. */
    static List<Fact<Trees.Key, Trees.Entries>> reads(DirectoryResource directory) {
        return oneByOne(directory.attributes()).stream()
                .map(only -> others(directory.path(), only))
                .toList();
    }

    private static Fact<Trees.Key, Trees.Entries> others(String path, Attributes only) {
        return new Fact<>(Trees.INSTANCE, new Trees.Key(path, only.owner(), only.group(), only.mode()));
    }

    void plan(
            Facts facts,
            boolean force,
            List<StepChange> changes,
            List<Operation> operations,
            Map<Fact<?, ?>, Object> predicted) {
        Set<String> differing = new TreeSet<>();
        boolean settled = true;
        for (Setting setting : settings) {
            Trees.Entries is = facts.get(others(path, setting.only));
            is.paths().stream().filter(entry -> !setting.skips(entry)).forEach(differing::add);
            settled &= is.settled();
            predicted.put(others(path, setting.only), Trees.Entries.NONE);
        }
        for (Fact<FileKey, FileState> below : FilesSource.below(path, facts)) {
            FileState state = facts.get(below);
            settled &= state.type() != Type.UNKNOWN;
            if (state.type() != Type.ABSENT && state.type() != Type.UNKNOWN) {
                FileState then = state;
                for (Setting setting : settings) {
                    then = setting.skips(below.key().path()) ? then : setting.only.over(then);
                }
                // Earlier planned operations count too: a file that they will create is not in the listing.
                if (!then.equals(state)) {
                    differing.add(below.key().path());
                }
                predicted.put(below, then);
            }
        }
        if (!differing.isEmpty() || !settled) {
            CharSequence what =
                    differing.isEmpty() ? Message.of("Change.unknown") : DirectoryPurge.shown(path, differing);
            changes.add(StepChange.of("in it", what, Message.of("Change.asDeclared")));
        } else if (!force) {
            return;
        }
        operations.add(Operation.of(Messages.text("DirectoryRecurse.setAttributes", path), script()));
    }

    /** The rights are not put back: a user's own setuid program would then run as the new owner. */
    List<Message> risks(Facts facts) {
        String names = settings.stream()
                .flatMap(setting -> facts.get(others(path, setting.only)).privileged().stream()
                        .filter(program -> !setting.skips(program)))
                .distinct()
                .sorted()
                .map(program -> program.substring(path.length() + 1))
                .collect(Collectors.joining(", "));
        return names.isEmpty() ? List.of() : List.of(Message.of("DirectoryRecurse.lostRights", path, names));
    }

    private String script() {
        // Owner and group are first set on a temporary file. An unknown name then fails before anything is changed.
        StringBuilder script = new StringBuilder("probe=$(mktemp)\ntrap 'rm -f \"$probe\"' EXIT\n")
                .append(new Attributes(attributes.owner(), attributes.group(), null).script("\"$probe\""))
                .append(OtherUsers.ENTER)
                .append(MountedBelow.guardBelow(path, mounted))
                .append("suil_enter ")
                .append(Sh.quote(path))
                .append('\n');
        for (Setting setting : settings) {
            Attributes only = setting.deep.contains(path) ? Attributes.ANY : setting.only;
            if (only.owner() != null) {
                script.append(owners(setting, "-user", "chown", only.owner()));
            } else if (only.group() != null) {
                script.append(owners(setting, "-group", "chgrp", only.group()));
            } else if (only.mode() != null) {
                script.append(each(
                        setting,
                        Trees.otherMode(only.mode()),
                        "  ! suil_at \"$entry\" || " + chmod(only.mode()) + " || exit 1\n"));
            }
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

    /** Changes all entries of a folder at once, except those that the setting skips. */
    private String owners(Setting setting, String test, String program, String owner) {
        StringBuilder action = new StringBuilder("""
                  folder=${entry%/*}
                  [ "$folder" != "$last" ] && suil_at "$folder" || continue
                  last=$folder
                  set --
                """);
        Map<String, StringBuilder> byFolder = new TreeMap<>();
        Stream.concat(setting.deep.stream(), setting.single.stream())
                .forEach(skipped -> byFolder.computeIfAbsent(
                                FolderScripts.below(path, Check.parent(skipped)), any -> new StringBuilder())
                        .append(" ! -name ")
                        .append(Sh.quote(DirectoryPurge.literal(skipped.substring(skipped.lastIndexOf('/') + 1)))));
        byFolder.forEach((folder, names) ->
                action.append("  [ \"$folder\" != " + Sh.quote(folder) + " ] || set -- \"$@\"" + names + "\n"));
        List<String> change = List.of("!", test, owner, "-exec", program, "-h", owner);
        action.append("  find . -mindepth 1 -maxdepth 1 \"$@\" " + Sh.words(change) + " {} + || exit 1\n");
        return each(setting, List.of("!", test, owner), action.toString());
    }

    private String each(Setting setting, List<String> test, String action) {
        List<String> find = new ArrayList<>(List.of("find", ".", "-xdev", "-mindepth", "1"));
        DirectoryPurge.any(path, setting.deep, "-prune", find);
        DirectoryPurge.any(path, setting.single, "-true", find);
        find.addAll(test);
        return FolderScripts.each(find, action) + " || suil_fail "
                + Sh.quote(Messages.text("DirectoryRecurse.partlyChanged", path)) + "\n";
    }
}
