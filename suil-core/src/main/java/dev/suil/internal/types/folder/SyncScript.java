package dev.suil.internal.types.folder;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.folder.FolderListings.Found;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState.Type;
import dev.suil.internal.types.source.TreeMerge;
import dev.suil.internal.types.write.Effect;
import dev.suil.internal.types.write.PathScript;
import dev.suil.internal.types.write.Tar;
import dev.suil.resource.Bytes;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns a {@link FolderDelta} into one operation of {@code sync.sh}, with all files in one stream. */
final class SyncScript {

    /** The most names in one call. */
    private static final int CHUNK = 1000;

    private final String path;
    private final Map<String, SourceTree.Entry> source;
    private final FolderDelta delta;
    private @Nullable Tar archive;

    SyncScript(SyncedFolder folder, FolderDelta delta) {
        this.path = folder.path();
        this.source = folder.source().entries();
        this.delta = delta;
    }

    /** A resource is planned several times, so the archive is put together only when it is sent. */
    Operation operation() {
        String script = "path=" + Sh.quote(path) + "\n" + PathScript.FUNCTIONS + TreeMerge.FUNCTIONS + TreeMerge.START
                + Bundled.script(SyncScript.class, "sync.sh");
        return new Effect.Synced(this::saving)
                .of(Operation.of(Messages.text("SyncScript.sync", path), script).withInput(Tar.stream(this::archive)));
    }

    private synchronized Tar archive() {
        if (archive == null) {
            archive = packed();
        }
        return archive;
    }

    private Tar packed() {
        Tar tar = new Tar();
        for (String name : delta.placed.keySet()) {
            SourceTree.Entry one = entry(name);
            if (one.type() == Type.LINK) {
                tar.addLink("new/" + name, one.target());
            } else if (one.type() == Type.FILE) {
                tar.addFile("new/" + name, one.content());
            }
        }
        // A stream that breaks off lacks the calls, and so changes nothing.
        tar.addFile("list", Bytes.of(list()));
        tar.addFile("calls", Bytes.of(calls()));
        return tar;
    }

    private SourceTree.Entry entry(String name) {
        return Objects.requireNonNull(source.get(name));
    }

    /** A line that starts with {@code =} changes only the host's list. The undo takes back what the others name. */
    private String list() {
        StringBuilder lines = new StringBuilder();
        for (String name : delta.placed.keySet()) {
            SourceTree.Entry one = entry(name);
            if (one.type() != Type.LINK) {
                line(lines, one.isFolder() ? "folder" : one.content().sha256(), name);
            }
        }
        delta.relisted.forEach((name, kind) -> line(lines, "=" + kind, name));
        for (String name : delta.adjusted.keySet()) {
            Found is = Objects.requireNonNull(delta.found(name));
            line(lines, is.kind(), name);
        }
        delta.removed.keySet().forEach(name -> line(lines, "gone", RawNames.shown(name)));
        return lines.toString();
    }

    private static void line(StringBuilder lines, String kind, String name) {
        lines.append(kind).append("  ./").append(RawNames.inLine(name)).append('\n');
    }

    private String calls() {
        StringBuilder calls = new StringBuilder();
        List<String> blocking = delta.replacing.stream().filter(delta::isFolder).toList();
        Map<String, Boolean> early = new TreeMap<>();
        blocking.forEach(name -> {
            early.put(name, true);
            early.putAll(delta.removed.subMap(name + "/", name + "0"));
        });
        List<String> folders = delta.placed.keySet().stream()
                .filter(name -> entry(name).isFolder())
                .toList();
        each(calls, "mkdir -p", "new/", folders);
        remove(calls, early);
        byFolder(delta.replacing.stream().filter(this::staysFile).toList()).forEach((folder, names) -> {
            each(calls, "suil_inherit " + word(folder), "./", names);
            calls.append("suil_keep_in ").append(word(folder)).append('\n');
        });
        grouped(delta.placed.keySet(), name -> setting(name, delta.placed))
                .forEach((set, names) -> each(calls, "suil_set " + set, "new/", names));
        boolean links =
                delta.placed.keySet().stream().anyMatch(name -> entry(name).type() == Type.LINK);
        calls.append(links ? "suil_publish links\n" : "suil_publish ''\n");
        adjust(calls);
        Map<String, Boolean> late = new TreeMap<>(delta.removed);
        late.keySet().removeAll(early.keySet());
        remove(calls, late);
        return calls.toString();
    }

    private boolean staysFile(String name) {
        Found is = delta.found(name);
        return is != null && is.type() == Type.FILE && entry(name).type() == Type.FILE;
    }

    private void adjust(StringBuilder calls) {
        List<String> files = new ArrayList<>();
        for (String name : delta.adjusted.keySet()) {
            if (entry(name).isFolder()) {
                calls.append("suil_adjust_here " + word(name) + " " + setting(name, delta.adjusted) + "\n");
            } else {
                files.add(name);
            }
        }
        grouped(files, name -> setting(name, delta.adjusted))
                .forEach((set, names) -> byFolder(names)
                        .forEach((folder, inside) ->
                                each(calls, "suil_adjust_files " + word(folder) + " " + set, "./", inside)));
    }

    /** The arguments of {@code suil_set}. */
    private String setting(String name, Map<String, Attributes> all) {
        boolean newFolder = entry(name).isFolder() && !delta.isFolder(name);
        return PathScript.setting(Objects.requireNonNull(all.get(name)), newFolder);
    }

    /** Removes the files, and then the folders from below. */
    private static void remove(StringBuilder calls, Map<String, Boolean> names) {
        Map<Boolean, List<String>> byType = names.keySet().stream().collect(Collectors.partitioningBy(names::get));
        byFolder(byType.getOrDefault(false, List.of()))
                .forEach((folder, inside) -> each(calls, "suil_delete " + word(folder), "./", inside));
        Map<String, List<String>> deepestFirst = new TreeMap<>(Comparator.reverseOrder());
        deepestFirst.putAll(byFolder(byType.getOrDefault(true, List.of())));
        deepestFirst.forEach((folder, inside) -> each(calls, "suil_delete_folders " + word(folder), "./", inside));
    }

    /** The calls of the undo that save what the operation replaces, changes or removes. See {@code synced-folder.sh}. */
    private List<String> saving() {
        StringBuilder calls = new StringBuilder();
        Set<String> folders = new TreeSet<>();
        List<String> linked = new ArrayList<>();
        List<String> copied = new ArrayList<>();
        for (String name : delta.placed.keySet()) {
            if (delta.replacing.contains(name) && delta.isFolder(name)) {
                folders.add(name);
            } else if (!delta.host.found().isEmpty() && delta.isFolder(SourceTree.parent(name))
                    || name.indexOf('/') < 0) {
                // An earlier step may create a new name too.
                linked.add(name);
            }
        }
        delta.removed.forEach((name, folder) -> (folder ? folders : linked).add(name));
        delta.adjusted.keySet().forEach(name -> (entry(name).isFolder() ? folders : copied).add(name));
        Set<String> holding = new TreeSet<>();
        Stream.of(delta.replacing, delta.removed.keySet(), delta.adjusted.keySet())
                .forEach(names -> names.forEach(name -> holding.add(SourceTree.parent(name))));
        each(calls, "synced_room", "./", List.copyOf(holding));
        byFolder(linked).forEach((folder, names) -> each(calls, "synced_files ln " + word(folder), "./", names));
        byFolder(copied).forEach((folder, names) -> each(calls, "synced_files cp " + word(folder), "./", names));
        folders.forEach(
                name -> calls.append("synced_folder ").append(word(name)).append('\n'));
        if (delta.replacesOthers()) {
            calls.append("synced_over_others\n");
        }
        return calls.toString().lines().toList();
    }

    private static String word(String folder) {
        return folder.isEmpty() ? "." : RawNames.word("./" + folder);
    }

    private static Map<String, List<String>> byFolder(Collection<String> names) {
        Map<String, List<String>> byFolder = new LinkedHashMap<>();
        for (String name : names) {
            byFolder.computeIfAbsent(SourceTree.parent(name), any -> new ArrayList<>())
                    .add(PathScript.name(name));
        }
        return byFolder;
    }

    private static Map<String, List<String>> grouped(Collection<String> names, Function<String, String> key) {
        return names.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }

    private static void each(StringBuilder calls, String call, String start, List<String> names) {
        for (int from = 0; from < names.size(); from += CHUNK) {
            calls.append(call)
                    .append(RawNames.words(start, names.subList(from, Math.min(names.size(), from + CHUNK))))
                    .append('\n');
        }
    }
}
