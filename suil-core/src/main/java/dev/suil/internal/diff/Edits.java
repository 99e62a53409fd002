package dev.suil.internal.diff;

import dev.suil.Node;
import dev.suil.data.Origin;
import dev.suil.data.Written;
import dev.suil.internal.files.FileTree;
import dev.suil.internal.files.Revision;
import dev.suil.internal.module.ModuleFolder;
import dev.suil.internal.resolve.LayeredWorkspace;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.resolve.lookup.NodeLookup;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.workspace.ModulesFile;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.resource.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the places that were edited between two workspaces. Thread-safe. */
final class Edits {

    /** The keys that decide which layers, modules and phase a node has. */
    private static final Set<String> STRUCTURE =
            Set.of("role", "labels", "modules", "hierarchy", "phases", "environment_label");

    private final LayeredWorkspace before;
    private final LayeredWorkspace after;
    private final Map<String, List<Edit>> files = new ConcurrentHashMap<>();

    private final Map<String, LayerEdits> layers = new ConcurrentHashMap<>();
    private final Map<String, Set<String>> layersOfNodes = new ConcurrentHashMap<>();
    private final Map<List<ModuleCode>, List<Edit>> code = new ConcurrentHashMap<>();
    private final Map<ModuleCode, Boolean> touched = new ConcurrentHashMap<>();
    private final List<Side> sides;
    private final Lazy<Map<String, List<Edit>>> moved = new Lazy<>(this::movedNodes);
    private @Nullable List<Edit> anywhere;

    /**
     * @param traces texts by which the edit can be recognised in what it changes
     * @param lines how many lines of the new version it has
     */
    record Edit(FoundDifference.Cause place, List<String> traces, int lines) {
        Edit(FoundDifference.Cause place, List<String> traces) {
            this(place, traces, 1);
        }

        boolean covers(int line) {
            return line >= place.line() && line - place.line() < lines;
        }
    }

    Edits(Side before, Side after) {
        this.before = before.workspace();
        this.after = after.workspace();
        this.sides = List.of(before, after);
    }

    /** The edits that changed a value: at its own place, or else in another layer, or else in the choice of layers. */
    List<Edit> of(ValueEdit edit, Node node) {
        Origin now = edit.after() == null
                ? null
                : Objects.requireNonNullElse(edit.key(), edit.after().origin());
        Origin old = edit.before() == null
                ? null
                : Objects.requireNonNullElse(edit.key(), edit.before().origin());
        Optional<FoundDifference.Cause> own = at(now, false).or(() -> at(old, true));
        if (own.isPresent()) {
            return List.of(new Edit(own.get(), edit.traces()));
        }
        Origin place = Objects.requireNonNull(now == null ? old : now);
        return first(List.of(
                () -> inLayers(
                        node,
                        change -> change.path().isPrefixOf(edit.path())
                                || edit.path().isPrefixOf(change.path())),
                () -> ofSources(edit, node),
                () -> ofStructure(node),
                // A lookup finds other nodes, or a reference another value.
                () -> layer(place.file()).changes().isEmpty() ? List.of() : file(place.file()),
                () -> inLayers(node, change -> true),
                () -> anywhere().stream().filter(this::isOfStructure).toList(),
                this::anywhere,
                () -> List.of(
                        new Edit(new FoundDifference.Cause(place.file(), place.line(), now == null), edit.traces()))));
    }

    /** The edits that add, remove or move the nodes on which a lookup finds the value. */
    private List<Edit> ofSources(ValueEdit edit, Node node) {
        List<NodeLookup> lookups = sides.stream()
                .flatMap(side -> side.directory().node(node.name()).stream())
                .flatMap(one -> ResolvedNode.of(one).lookups().stream())
                .filter(lookup -> lookup.path().equals(edit.path()))
                .toList();
        return lookups.isEmpty()
                ? List.of()
                : moved.get().entrySet().stream()
                        .filter(source -> lookups.stream()
                                .anyMatch(lookup -> Collections.binarySearch(lookup.nodes(), source.getKey()) >= 0))
                        .flatMap(source -> source.getValue().stream())
                        .toList();
    }

    /** The edits of the nodes that are new or gone, or have another role, label or module. */
    private Map<String, List<Edit>> movedNodes() {
        Map<String, List<Edit>> found = new TreeMap<>();
        sides.forEach(side -> side.systems()
                .keySet()
                .forEach(name -> found.put(
                        name,
                        file(side.workspace().data().nodeFile(name)).stream()
                                .filter(this::isOfStructure)
                                .toList())));
        found.values().removeIf(List::isEmpty);
        return found;
    }

    private boolean isOfStructure(Edit edit) {
        return layer(edit.place().file()).changes().stream().anyMatch(Edits::isStructure);
    }

    private Optional<FoundDifference.Cause> at(@Nullable Origin place, boolean old) {
        return place == null ? Optional.empty() : layer(place.file()).at(place, old);
    }

    private static List<Edit> first(List<Supplier<List<Edit>>> searches) {
        return searches.stream()
                .map(Supplier::get)
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /** The edits that give a node its role, labels, modules and phase. */
    List<Edit> ofNode(Node node) {
        List<Edit> own = file(after.data().nodeFile(node.name()));
        return first(List.of(
                () -> sides.stream().allMatch(side -> side.systems().containsKey(node.name())) ? List.of() : own,
                () -> ofStructure(node),
                () -> inLayers(node, change -> true),
                this::anywhere));
    }

    /** The edits that give a module to a node, or take it away. */
    List<Edit> ofModule(Node node, String module) {
        List<Edit> named =
                inLayers(node, change -> isStructure(change) && change.words().contains(module));
        return !named.isEmpty()
                ? named
                : NodeModule.of(node).stream()
                        .filter(one -> one.name().equals(module))
                        .findFirst()
                        .map(NodeModule::requiredBy)
                        .map(by -> ofModule(node, by))
                        .orElseGet(() -> ofNode(node));
    }

    private List<Edit> ofStructure(Node node) {
        return first(List.of(
                () -> inLayers(node, Edits::isStructure),
                () -> file(after.data().revision().files().stored(ModulesFile.FILE))));
    }

    private static boolean isStructure(LayerEdits.Change change) {
        return change.path().isRoot()
                || STRUCTURE.contains(change.path().segments().get(0))
                || change.place().file().contains("/requires.");
    }

    private List<Edit> inLayers(Node node, Predicate<LayerEdits.Change> wanted) {
        return layersOfNodes.computeIfAbsent(node.name(), this::editedLayers).stream()
                .flatMap(file -> layer(file).changes().stream())
                .filter(wanted)
                .map(change -> new Edit(change.place(), change.words()))
                .toList();
    }

    private Set<String> editedLayers(String node) {
        Set<String> all = new LinkedHashSet<>();
        for (Side side : sides) {
            if (side.systems().containsKey(node)) {
                all.addAll(side.workspace().filesOf(node, side.systems()));
            }
        }
        all.removeIf(file -> layer(file).changes().isEmpty());
        return all;
    }

    /** The edits of all YAML files that either workspace has read to resolve its nodes and load their modules. */
    synchronized List<Edit> anywhere() {
        if (anywhere == null) {
            anywhere = sides.stream()
                    .flatMap(side -> side.read().stream())
                    .filter(path ->
                            YamlFiles.isYaml(path) && !layer(path).changes().isEmpty())
                    .distinct()
                    .sorted()
                    .flatMap(path -> file(path).stream())
                    .toList();
        }
        return anywhere;
    }

    /** Whether the commit has written this line of the new revision; for line 0, any line of the file. */
    boolean touches(@Nullable Origin place) {
        return place != null
                && Revision.covers(place.file())
                && file(place.file()).stream()
                        .anyMatch(edit -> place.line() == 0 || !edit.place().old() && edit.covers(place.line()));
    }

    /** Whether the commit has written one of the files of a module that these reads name. */
    boolean touchesFiles(ModuleCode module, Set<String> reads) {
        ModuleFolder folder = module.folder();
        return folder != null
                && reads.stream()
                        .filter(read -> read.startsWith("/files/") || read.startsWith("/templates/"))
                        .map(read -> read.substring(1, read.length() - 1))
                        .anyMatch(path -> touches(folder.place(path)) && !UncomparedFolders.isIn(folder, path));
    }

    /** Accepts the subjects whose item or files the commit has written. Other code of the module counts for all. */
    Predicate<String> written(ModuleCode module, Traces traces) {
        ModuleFolder folder = module.folder();
        if (folder == null || folder.ready()) {
            return any -> false;
        }
        LayerEdits code = layer(folder.place(ModuleFolder.YAML).file());
        Set<String> items = code.changes().stream()
                .filter(change -> !change.place().old())
                .map(change -> code.item(change.place().line(), false))
                .collect(Collectors.toSet());
        boolean all =
                items.contains(LayerEdits.ITEMS) || touched.computeIfAbsent(module, any -> touchesOtherCode(folder));
        return subject -> all
                || touchesFiles(module, traces.reads(subject))
                || traces.readsAndItems(subject, code).stream()
                        .anyMatch(read -> items.stream().anyMatch(read::startsWith));
    }

    private boolean touchesOtherCode(ModuleFolder folder) {
        try {
            return folder.code().stream()
                    .anyMatch(path ->
                            !path.matches("module\\.ya?ml|(files|templates)/.*") && touches(folder.place(path)));
        } catch (IOException e) {
            return true;
        }
    }

    LayerEdits layer(String path) {
        return layers.computeIfAbsent(
                path,
                unused -> Revision.covers(path) && !file(path).isEmpty()
                        ? new LayerEdits(path, written(before, path), written(after, path), file(path))
                        : new LayerEdits(path, null, null, List.of()));
    }

    private static @Nullable Written written(LayeredWorkspace workspace, String path) {
        try {
            return read(workspace.data().revision().files(), path)
                    .map(bytes -> YamlReader.readLayer(bytes.toArray(), path).root())
                    .orElse(null);
        } catch (IOException e) {
            return null; // resolving has reported it
        }
    }

    List<Edit> file(String path) {
        return files.computeIfAbsent(path, unused -> {
            try {
                return FileEdits.between(
                        path,
                        read(before.data().revision().files(), path),
                        read(after.data().revision().files(), path));
            } catch (IOException e) {
                return List.of(); // resolving has reported it
            }
        });
    }

    private static Optional<Bytes> read(FileTree tree, String path) throws IOException {
        return tree.isFile(path) ? tree.content(path, Revision.LARGE) : Optional.empty();
    }

    /** The files of a module's code that differ. In its YAML files, comments and layout do not count. */
    List<Edit> ofCode(ModuleCode old, ModuleCode now) {
        return code.computeIfAbsent(List.of(old, now), both -> compareCode(old, now));
    }

    private List<Edit> compareCode(ModuleCode old, ModuleCode now) {
        ModuleFolder from = old.folder();
        ModuleFolder to = now.folder();
        if (from == null || to == null || from.ready() && to.ready()) {
            ModuleFolder only = from == null ? to : to == null ? from : null;
            return only == null
                    ? List.of()
                    : List.of(new Edit(new FoundDifference.Cause(only.shown(), 0, to == null), List.of()));
        }
        List<Edit> edits = new ArrayList<>();
        try {
            for (String path : paths(from, to, now.isBuilt())) {
                Optional<Bytes> was = from.content("", path);
                Optional<Bytes> is = to.content("", path);
                String shown = to.shown() + "/" + path;
                if (!was.equals(is) && !(YamlFiles.isYaml(path) && !path.contains("/") && isSameYaml(was, is))) {
                    edits.addAll(FileEdits.between(shown, was, is));
                } else if (from.files().entry(path).executable()
                                != to.files().entry(path).executable()
                        || !Objects.equals(
                                from.files().entry(path).link(),
                                to.files().entry(path).link())) {
                    edits.add(FileEdits.whole(shown, false));
                }
            }
        } catch (IOException e) {
            edits.add(new Edit(new FoundDifference.Cause(to.shown(), 0, false), List.of()));
        }
        // Nobody edits a module in the cache: its version was changed.
        return edits.isEmpty()
                        || Revision.covers(to.shown())
                        || file(ModulesFile.FILE).isEmpty()
                ? edits
                : file(ModulesFile.FILE);
    }

    private static Set<String> paths(ModuleFolder from, ModuleFolder to, boolean built) throws IOException {
        Set<String> paths = new TreeSet<>(from.code());
        paths.addAll(to.code());
        for (String folder : List.of("files", "templates")) {
            for (ModuleFolder one : List.of(from, to)) {
                one.names(folder).forEach(name -> paths.add(folder + "/" + name));
            }
        }
        if (built) { // Nix also reads the trees that are no code for suil

            Stream.concat(from.names("").stream(), to.names("").stream())
                    .filter(path -> !path.matches("(data|tests)/.*|result|(.*/)?\\.git"))
                    .forEach(paths::add);
        }
        return paths;
    }

    private static boolean isSameYaml(Optional<Bytes> one, Optional<Bytes> other) {
        List<Written> roots = Stream.concat(one.stream(), other.stream())
                .filter(Bytes::isInMemory)
                .flatMap(bytes -> Stream.ofNullable(
                        YamlReader.readPlain(bytes.toArray(), "").root()))
                .toList();
        return roots.size() == 2 && ValueEdit.isSame(roots.get(0), roots.get(1));
    }
}
