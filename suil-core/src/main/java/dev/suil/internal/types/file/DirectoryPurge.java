package dev.suil.internal.types.file;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.facts.OtherUsers;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.paths.MountedBelow;
import dev.suil.internal.types.paths.Trees;
import dev.suil.internal.types.write.FolderScripts;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Resource;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Removes all directory entries that no resource declares. */
public final class DirectoryPurge {

    private static final int SHOWN = 5;

    private DirectoryPurge() {}

    /** The folder that {@code resource} purges; empty for any other resource. */
    public static Optional<String> folderOf(Resource resource) {
        Resource own = BuiltInResource.innermost(resource);
        if (own instanceof FilledFolder filled && filled.purge()) {
            return Optional.of(filled.folder().path());
        }
        return own instanceof DirectoryResource folder && folder.purge()
                ? Optional.of(folder.path())
                : Optional.empty();
    }

    public static Fact<Trees.Key, Trees.Entries> all(String path) {
        return new Fact<>(Trees.INSTANCE, Trees.Key.all(path));
    }

    /** Adds the removal to a plan, and returns its risks. */
    static List<Message> plan(
            DirectoryResource directory,
            Facts facts,
            boolean force,
            List<StepChange> changes,
            List<Operation> operations,
            Map<Fact<?, ?>, Object> predicted) {
        Trees.Entries is = facts.get(all(directory.path()));
        NavigableSet<String> kept = new TreeSet<>(directory.kept());
        Set<String> mounted = MountedBelow.points(directory.path(), facts);
        mounted.stream().filter(point -> !point.equals(directory.path())).forEach(kept::add);
        List<String> unwanted =
                is.paths().stream().filter(path -> isUnwanted(path, kept)).toList();
        if (!unwanted.isEmpty() || !is.settled()) {
            CharSequence others =
                    unwanted.isEmpty() ? Message.of("Change.unknown") : listed(directory.path(), unwanted);
            changes.add(StepChange.of(StepChange.Aspect.REMOVAL, "others", others, Check.presence(false)));
        } else if (!force) {
            return List.of();
        }
        operations.add(Operation.of(
                Messages.text("DirectoryPurge.purge", directory.path()), script(directory.path(), mounted, kept)));
        List<String> left =
                is.paths().stream().filter(path -> !isUnwanted(path, kept)).toList();
        predicted.put(all(directory.path()), new Trees.Entries(left, true));
        return unwanted.isEmpty()
                ? List.of()
                : List.of(Message.of("DirectoryPurge.deleted", directory.path(), shown(directory.path(), unwanted)));
    }

    static boolean isUnwanted(String path, NavigableSet<String> kept) {
        for (String at = path; !at.equals("/"); at = Check.parent(at)) {
            if (kept.contains(at)) {
                return false;
            }
        }
        return kept.subSet(path + "/", path + "0").isEmpty();
    }

    /** All {@code paths}, relative to {@code path}. A change names everything that it removes. */
    public static String listed(String path, Collection<String> paths) {
        return paths.stream().map(entry -> entry.substring(path.length() + 1)).collect(Collectors.joining(", "));
    }

    /** The first few of {@code paths}, relative to {@code path}, for display. */
    public static CharSequence shown(String path, Collection<String> paths) {
        String some = listed(path, paths.stream().limit(SHOWN).toList());
        return paths.size() <= SHOWN ? some : Message.of("Suggest.andMore", some, paths.size() - SHOWN);
    }

    /** Skips kept paths and preserves their parent folders. Removes everything else recursively. */
    private static String script(String path, Set<String> mounted, Set<String> kept) {
        Set<String> above = new TreeSet<>();
        for (String keep : kept) {
            for (String up = Check.parent(keep); !up.equals(path); up = Check.parent(up)) {
                above.add(up);
            }
        }
        List<String> words = new ArrayList<>(List.of("find", ".", "-xdev", "-mindepth", "1"));
        any(path, kept, "-prune", words);
        any(path, above, "-true", words);
        words.add("-prune");
        return "[ -d " + Sh.quote(path) + " ] || exit 0\n" + OtherUsers.ENTER
                + MountedBelow.guardBelow(path, mounted)
                + "suil_enter " + Sh.quote(path) + "\n"
                + FolderScripts.each(words, "  ! suil_at \"${entry%/*}\" || suil_remove \"${entry##*/}\" || exit 1\n")
                + "\n";
    }

    /** Makes {@code find .} in {@code folder} apply {@code action}, and nothing else, to each of {@code paths}. */
    static void any(String folder, Set<String> paths, String action, List<String> words) {
        if (paths.isEmpty()) {
            return;
        }
        words.add("(");
        boolean first = true;
        for (String path : paths) {
            if (!first) {
                words.add("-o");
            }
            first = false;
            words.add("-path");
            words.add(literal(FolderScripts.below(folder, path)));
        }
        words.add(")");
        if (!action.equals("-true")) {
            words.add(action);
        }
        words.add("-o");
    }

    /** A {@code find} pattern that matches only {@code text}. */
    public static String literal(String text) {
        return text.replaceAll("[\\\\*?\\[]", "\\\\$0");
    }
}
