package dev.suil.internal.types.folder;

import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.ChangeSummary.Trait;
import dev.suil.internal.step.Disclosure;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepChange.Aspect;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.types.contract.FilePrivacy;
import dev.suil.internal.types.file.DirectoryPurge;
import dev.suil.internal.types.folder.FolderListings.Found;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FileState.Type;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.resource.Bytes;
import dev.suil.resource.Facts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The changes of a synced folder as a plan and a diff show them: lists of paths, and the lines of a few files. */
public final class SyncChanges {

    /** The most files that show their lines, and the most paths of a change in which they do so by default. */
    private static final int FEW = 5;

    private static final int SMALL = 20;

    /** The host sends no more of a file. */
    private static final int LONGEST = 1 << 16;

    private SyncChanges() {}

    static List<StepChange> of(SyncedFolder folder, FolderDelta delta, Facts facts) {
        Map<String, SourceTree.Entry> source = folder.source().entries();
        Predicate<String> inSource =
                name -> Objects.requireNonNull(source.get(name)).isFolder();
        Predicate<String> onHost = name -> delta.removed.getOrDefault(name, false);
        List<String> fresh = new ArrayList<>(delta.placed.keySet());
        fresh.removeAll(delta.replacing);
        List<String> old = new ArrayList<>(delta.removed.keySet());
        old.removeAll(delta.others);
        List<StepChange> changes = new ArrayList<>();
        String path = folder.path();
        add(changes, path, "new", leaves(fresh, inSource, delta.placed.keySet()), true);
        add(changes, path, "changed", delta.replacing, true);
        byNewAttributes(delta, source).forEach((what, names) -> add(changes, path, what, names, true));
        add(changes, path, "removed", leaves(old, onHost, delta.removed.keySet()), false);
        add(changes, path, "of others removed", others(delta), false);
        if (!delta.kept.isEmpty()) {
            changes.add(StepChange.of(
                    String.join(", ", delta.kept), Message.of("SyncChanges.changed"), Message.of("SyncChanges.kept")));
        }
        if (changes.isEmpty() && !delta.isEmpty()) {
            changes.add(StepChange.of("list of copied files", "outdated", Message.of("SyncChanges.listed")));
        }
        for (String name : delta.replacing.size() > FEW ? Set.<String>of() : delta.replacing) {
            Bytes before = delta.host.contents().get(name);
            Found is = delta.found(name);
            if (before != null && is != null && before.sha256().equals(is.kind())) {
                Disclosure disclosure = !isPrivate(path, name, delta, facts)
                        ? Disclosure.PUBLIC
                        : delta.isOwn(name, is) ? Disclosure.PRIVATE_OWN : Disclosure.PRIVATE_FOREIGN;
                lines(name, before, Objects.requireNonNull(source.get(name)))
                        .ifPresent(change -> changes.add(change.with(disclosure)));
            }
        }
        return changes;
    }

    private static boolean isPrivate(String path, String name, FolderDelta delta, Facts facts) {
        String real = facts.get(FilesSource.attributes(path)).realOr(path);
        int mode = Objects.requireNonNull(delta.found(name)).mode();
        return Stream.of(path, real).anyMatch(top -> FilePrivacy.isPrivate(top + "/" + name, mode, facts))
                || Stream.iterate(SourceTree.parent(name), folder -> !folder.isEmpty(), SourceTree::parent)
                        .flatMap(folder -> Stream.ofNullable(delta.found(folder)))
                        .anyMatch(folder -> (folder.mode() & 01) == 0);
    }

    static List<Message> risks(String path, FolderDelta delta) {
        List<Message> risks = new ArrayList<>();
        List<String> others = others(delta).isEmpty() ? List.copyOf(delta.others) : others(delta);
        Map<Boolean, List<String>> spared = others.stream()
                .collect(Collectors.partitioningBy(name -> !name.endsWith("/") && delta.wasSpared(name)));
        List<String> undeclared = spared.getOrDefault(true, List.of());
        List<String> stray = spared.getOrDefault(false, List.of());
        if (!others.isEmpty() && !delta.wasPurged()) {
            risks.add(Message.of("SyncChanges.firstPurge", path, shown(path, others)));
        } else {
            if (!undeclared.isEmpty()) {
                risks.add(Message.of("SyncChanges.undeclared", path, shown(path, undeclared)));
            }
            if (!stray.isEmpty()) {
                risks.add(Message.of("DirectoryPurge.deleted", path, shown(path, stray)));
            }
        }
        List<String> links = delta.lostLinks();
        if (!links.isEmpty()) {
            risks.add(Message.of("SyncChanges.links", path, shown(path, links)));
        }
        return risks;
    }

    /** Whether an apply with this risk needs {@code --prune} or a saved plan. */
    public static boolean needsConsent(Message risk) {
        return risk.is("SyncChanges.firstPurge") || risk.is("SyncChanges.undeclared");
    }

    private static CharSequence shown(String path, List<String> names) {
        return DirectoryPurge.shown(
                path,
                names.stream().map(name -> path + "/" + RawNames.shown(name)).toList());
    }

    /** The paths that keep their type and get another owner, group or mode, by the words for that. */
    private static Map<String, Set<String>> byNewAttributes(FolderDelta delta, Map<String, SourceTree.Entry> source) {
        Map<String, Set<String>> groups = new TreeMap<>();
        for (String name : Stream.concat(delta.replacing.stream(), delta.adjusted.keySet().stream())
                .toList()) {
            Found is = Objects.requireNonNull(delta.found(name));
            Attributes set = delta.adjusted.get(name);
            if (set == null
                    && is.type() == Type.FILE
                    && Objects.requireNonNull(source.get(name)).type() == Type.FILE) {
                set = delta.placed.get(name);
            }
            if (set == null) {
                continue;
            }
            List<String> words = new ArrayList<>();
            Optional.ofNullable(set.owner()).ifPresent(owner -> words.add("owner " + owner));
            Optional.ofNullable(set.group()).ifPresent(group -> words.add("group " + group));
            String before = FileState.modeText(is.mode());
            Optional.ofNullable(set.mode())
                    .filter(mode -> !mode.equals(before))
                    .ifPresent(mode -> words.add("mode " + mode + " instead of " + before));
            if (!words.isEmpty()) {
                groups.computeIfAbsent("with " + String.join(" and ", words), any -> new TreeSet<>())
                        .add(name);
            }
        }
        return groups;
    }

    /** The entries of others that go. An empty folder ends with a slash. */
    private static List<String> others(FolderDelta delta) {
        return leaves(delta.others, name -> delta.removed.getOrDefault(name, false), delta.removed.keySet());
    }

    /** How a host that has {@code before} changes. */
    static List<StepChange> between(String path, SourceTree before, SourceTree after) {
        Map<String, SourceTree.Entry> old = before.entries();
        Map<String, SourceTree.Entry> now = after.entries();
        List<String> fresh =
                now.keySet().stream().filter(name -> !old.containsKey(name)).toList();
        List<String> gone =
                old.keySet().stream().filter(name -> !now.containsKey(name)).toList();
        List<String> changed = now.keySet().stream()
                .filter(name -> old.containsKey(name) && !Objects.equals(old.get(name), now.get(name)))
                .toList();
        List<StepChange> changes = new ArrayList<>();
        add(changes, path, "new", leaves(fresh, name -> isFolder(now, name), now.keySet()), true);
        add(changes, path, "changed", changed, true);
        add(changes, path, "removed", leaves(gone, name -> isFolder(old, name), old.keySet()), false);
        for (String name : changed.size() > FEW ? List.<String>of() : changed) {
            SourceTree.Entry was = Objects.requireNonNull(old.get(name));
            if (was.type() == Type.FILE && was.content().length() <= LONGEST) {
                lines(name, was.content(), Objects.requireNonNull(now.get(name)))
                        .ifPresent(changes::add);
            }
        }
        return changes;
    }

    private static boolean isFolder(Map<String, SourceTree.Entry> tree, String name) {
        return Objects.requireNonNull(tree.get(name)).isFolder();
    }

    /** Adds how a report shows one of the {@code changes} of a step. */
    public static ChangeSummary describe(StepChange change, ChangeSummary usual, List<StepChange> changes) {
        return usual.with(Trait.PATHS, change.items() != null)
                .with(Trait.GENERATED, change.content() != null && !isSmall(changes));
    }

    private static boolean isSmall(List<StepChange> changes) {
        return changes.stream()
                        .mapToInt(change ->
                                change.items() == null ? 0 : change.items().size())
                        .sum()
                <= SMALL;
    }

    /** Leaves out the folders that have some of {@code all} in them, and ends the others with a slash. */
    private static List<String> leaves(Collection<String> names, Predicate<String> isFolder, Set<String> all) {
        Set<String> parents = new HashSet<>();
        (names.isEmpty() ? Set.<String>of() : all).forEach(name -> parents.add(SourceTree.parent(name)));
        return names.stream()
                .filter(name -> !parents.contains(name))
                .map(name -> isFolder.test(name) ? name + "/" : name)
                .toList();
    }

    /** The value names every path, so that a saved plan is bound to them. */
    private static void add(
            List<StepChange> changes, String path, String what, Collection<String> names, boolean stay) {
        if (names.isEmpty()) {
            return;
        }
        List<String> shown = names.stream().map(RawNames::shown).toList();
        List<String> paths = shown.stream().map((path + "/")::concat).toList();
        String value = String.join(", ", shown);
        changes.add(
                stay
                        ? StepChange.of(Aspect.CONTENT, what, null, value).ofItems(List.of(), paths)
                        : StepChange.of(Aspect.CONTENT, what, value, "absent").ofItems(paths, List.of()));
    }

    private static Optional<StepChange> lines(String name, Bytes before, SourceTree.Entry after) {
        Bytes content = after.content();
        if (after.type() == Type.FILE && content.length() <= LONGEST && !content.equals(before)) {
            byte[] old = before.toArray();
            byte[] now = content.toArray();
            if (isText(old) && isText(now)) {
                return Optional.of(StepChange.content(old, Bytes.of(now)).named(name));
            }
        }
        return Optional.empty();
    }

    private static boolean isText(byte[] content) {
        for (byte one : content) {
            if (one == 0) {
                return false;
            }
        }
        return true;
    }
}
