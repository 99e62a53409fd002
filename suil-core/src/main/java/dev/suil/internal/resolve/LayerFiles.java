package dev.suil.internal.resolve;

import dev.suil.OsFacts;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.resolve.lookup.FactFiles;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.data.Tagged;
import dev.suil.internal.support.data.WrittenMapping;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.DataFiles;
import dev.suil.internal.workspace.Labels;
import dev.suil.internal.workspace.Layer;
import dev.suil.internal.workspace.LayerPattern;
import dev.suil.internal.workspace.ModuleNames;
import dev.suil.internal.workspace.OsCache;
import dev.suil.internal.workspace.Requires;
import dev.suil.internal.workspace.WorkspaceFiles;
import dev.suil.internal.yaml.ReadFile;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The layers of a workspace. Each file is read once. Thread-safe. */
public final class LayerFiles {

    /** The keys that are only allowed in a node or role file. */
    public static final Set<String> OWN = Set.of("role", "modules", "labels");

    private static final String DEPLOYMENT = "deployment";

    private final WorkspaceFiles files;
    private final FactFiles facts;
    private volatile @Nullable LayerPattern nodes;
    private final Map<String, Optional<OwnFile>> own = new ConcurrentHashMap<>();
    private final Map<String, Optional<Layer>> layers = new ConcurrentHashMap<>();
    private final Map<String, Optional<LabelFile>> ofLabels = new ConcurrentHashMap<>();
    private final Map<String, List<String>> moduleData = new ConcurrentHashMap<>();
    private final Map<String, Read<Requires>> requires = new ConcurrentHashMap<>();
    private final Map<String, Read<Optional<OsFacts>>> systems = new ConcurrentHashMap<>();
    /** Shares one object between all nodes with the same OS. */
    private final Map<OsFacts, OsFacts> sameSystems = new ConcurrentHashMap<>();

    /** The content of a file, and its problems. */
    public record Read<T>(T value, List<Problem> problems) {}

    /** A layer whose pattern has only labels as placeholders, and the modules that it lists. */
    record LabelFile(Layer layer, ModuleNames modules) {}

    LayerFiles(WorkspaceFiles files) {
        this.files = files;
        this.facts = new FactFiles(files);
    }

    /** Sets the pattern of node files, which is known only after {@code common.yaml} was read. */
    void nodesAre(LayerPattern pattern) {
        nodes = pattern;
    }

    FactFiles facts() {
        return facts;
    }

    /**
     * Returns a copy that reads its layers from {@code files}.
     *
     * @param changed the paths that have changed; other data from {@code data/} and {@code facts/} is kept
     */
    LayerFiles with(WorkspaceFiles files, Set<String> changed) {
        LayerFiles fresh = new LayerFiles(files);
        fresh.own.putAll(own);
        fresh.layers.putAll(layers);
        fresh.ofLabels.putAll(ofLabels);
        fresh.systems.putAll(systems);
        for (Map<String, ?> byPath : List.of(fresh.own, fresh.layers, fresh.ofLabels)) {
            byPath.keySet().removeIf(path -> !isKept(path, changed));
        }
        fresh.systems.keySet().removeIf(node -> !isKept(OsCache.file(node), changed));
        fresh.sameSystems.putAll(sameSystems);
        return fresh;
    }

    /** Module data is never kept, because it may come from another checkout now. */
    private static boolean isKept(String path, Set<String> changed) {
        return !path.startsWith("modules/") && !changed.contains(path);
    }

    public WorkspaceFiles files() {
        return files;
    }

    /** A node or role file; null if it does not exist. */
    public @Nullable OwnFile own(String path) {
        return once(own, path, p -> Optional.ofNullable(readOwn(p))).orElse(null);
    }

    /** A layer of the hierarchy that is not a node or role file; null if it does not exist. */
    @Nullable
    Layer site(String path) {
        return once(layers, path, p -> Optional.ofNullable(readLayer(p, false))).orElse(null);
    }

    /** The layer of a label; null if it does not exist. */
    @Nullable
    LabelFile ofLabel(String path) {
        return once(ofLabels, path, p -> Optional.ofNullable(files.layer(p)).map(read -> labelFile(p, read)))
                .orElse(null);
    }

    /** A layer from a module's data; null if it does not exist. */
    @Nullable
    Layer ofModule(String path) {
        return once(layers, path, p -> Optional.ofNullable(readLayer(p, true))).orElse(null);
    }

    /** All layers under {@code data/}, each read like a node or role file. */
    List<OwnFile> all() {
        return DataFiles.of(files).layers().stream()
                .map(path -> "data/" + path)
                .filter(path -> !path.equals(CommonFile.FILE))
                .flatMap(path -> Stream.ofNullable(own(path)))
                .flatMap(OwnFile::parts)
                .toList();
    }

    /** The paths of the {@code data/*.yaml} files of a module, sorted by name. */
    List<String> moduleData(String module) {
        return once(moduleData, module, m -> {
            String folder = "modules/" + m + "/data";
            List<String> paths = new ArrayList<>();
            for (String name : files.layerNames(folder)) {
                if (name.endsWith(".yaml") && files.isLayer(folder + "/" + name)) {
                    paths.add(folder + "/" + name);
                }
            }
            if (paths.isEmpty() && files.missingSubmodule(folder).isPresent()) {
                paths.add(folder + "/main.yaml"); // reading it reports the problem, for the nodes with this module
            }
            return List.copyOf(paths);
        });
    }

    /** The data files of a module, for no particular OS. */
    public Stream<Layer> defaults(String module) {
        return moduleData(module).stream().flatMap(path -> Stream.ofNullable(ofModule(path)));
    }

    /** The data files of a module for each OS. */
    Stream<Layer> osData(String module) {
        String folder = "modules/" + module + "/data/os";
        return files.names(folder).stream()
                .flatMap(family -> files.layerNames(folder + "/" + family).stream()
                        .filter(name -> name.endsWith(YamlFiles.YAML))
                        .flatMap(name -> Stream.ofNullable(ofModule(folder + "/" + family + "/" + name))));
    }

    /** Whether the folder of a module has a {@code module.yaml}, a jar or Java sources. */
    public boolean hasCode(String module) {
        String folder = "modules/" + module;
        return files.names(folder).stream()
                        .anyMatch(name -> YamlFiles.asYaml(name).equals("module.yaml") || name.endsWith(".jar"))
                || hasJava(folder, 0);
    }

    private boolean hasJava(String folder, int depth) {
        return files.names(folder).stream()
                .filter(name -> !name.startsWith(".")
                        && (depth > 0 || !Set.of("data", "tests").contains(name)))
                .anyMatch(name -> name.endsWith(".java")
                        || (depth < 20
                                && files.isFolder(folder + "/" + name)
                                && hasJava(folder + "/" + name, depth + 1)));
    }

    public Read<Requires> requires(String module) {
        return once(requires, module, m -> {
            Problems problems = new Problems();
            Requires read = Requires.read(files, m, problems);
            return new Read<>(read, problems.list());
        });
    }

    /** The cached OS of a node. */
    Read<Optional<OsFacts>> os(String node) {
        return once(systems, node, n -> {
            Problems problems = new Problems();
            OsFacts read = OsCache.read(files, n, problems);
            return new Read<>(Optional.ofNullable(read).map(os -> once(sameSystems, os, o -> o)), problems.list());
        });
    }

    /** Checks the cache without locking first, because the value has usually been read for another node. */
    private static <K, T> T once(Map<K, T> known, K key, Function<K, T> read) {
        T value = known.get(key);
        return value != null ? value : known.computeIfAbsent(key, read);
    }

    private @Nullable OwnFile readOwn(String path) {
        List<ReadFile> versions = files.versions(path);
        LayerPattern pattern = nodes;
        if (versions.size() == 2
                && pattern != null
                && files.isFile(path)
                && DataFiles.regex(pattern)
                        .matcher(path.substring(path.indexOf('/') + 1))
                        .matches()) {
            return besideGenerated(path, versions.get(0), versions.get(1));
        }
        ReadFile read = WorkspaceFiles.single(path, versions);
        return read == null ? null : ownFile(path, read);
    }

    /** Only the generated file may have the role, so that the YAML file cannot keep a destroyed host in the workspace. */
    private static OwnFile besideGenerated(String path, ReadFile yaml, ReadFile generated) {
        OwnFile written = ownFile(path, yaml);
        if (written.role() == null) {
            return written.over(ownFile(WorkspaceFiles.place(generated, path).file(), generated));
        }
        List<Problem> problems =
                Objects.requireNonNull(WorkspaceFiles.single(path, List.of(yaml, generated))).problems().stream()
                        .map(problem -> problem.code() == ProblemCode.WORKSPACE_DUPLICATE_LAYER
                                ? problem.withHint(Messages.text("LayerFiles.besideGeneratedHint"))
                                : problem)
                        .toList();
        return ownFile(path, new ReadFile(yaml.root(), problems));
    }

    private static OwnFile ownFile(String path, ReadFile read) {
        Problems problems = new Problems();
        problems.addAll(read.problems());
        Written root = read.root();
        Entries<? extends Written> entries = Contents.entries(root);
        if (root == null || entries == null) {
            return new OwnFile(
                    path,
                    null,
                    ModuleNames.NONE,
                    Map.of(),
                    new Layer(path, Entries.empty(), List.of()),
                    false,
                    problems.list(),
                    null);
        }
        ArrayEntries.Builder<Written> data = new ArrayEntries.Builder<>(entries.size());
        for (int i = 0; i < entries.size(); i++) {
            if (!OWN.contains(entries.key(i))) {
                data.add(entries.key(i), entries.keyOrigin(i), entries.value(i));
            }
        }
        return new OwnFile(
                root.origin().file(),
                role(entries.get("role"), problems),
                ModuleNames.read(entries.get("modules"), KeyPath.of("modules"), problems),
                Labels.read(entries.get("labels"), problems),
                new Layer(path, data.build(), List.of()),
                true,
                problems.list(),
                null);
    }

    private static @Nullable Scalar role(@Nullable Written value, Problems problems) {
        Written role = value instanceof Tagged tagged ? tagged.value() : value;
        if (role == null || role instanceof Scalar scalar && scalar.isNull()) {
            return null;
        }
        if (role instanceof Scalar scalar) {
            return scalar;
        }
        problems.add(Problem.of(
                        ProblemCode.WORKSPACE_BAD_VALUE,
                        role.origin(),
                        Messages.text("LayerFiles.invalidRole", Kinds.one(role)))
                .withPath(KeyPath.of("role"))
                .withHint(
                        Contents.items(role).size() > 1
                                ? Messages.text("LayerFiles.groupsHint")
                                : Messages.text("LayerFiles.roleHint")));
        return null;
    }

    /** The problem for a key in {@link #OWN} in a layer that is not a node or role file. */
    static Problem notOwn(String key, Origin place) {
        if (key.equals("modules")) {
            return Problem.of(ProblemCode.WORKSPACE_UNKNOWN_KEY, place, Messages.text("LayerFiles.misplacedModules"))
                    .withPath(KeyPath.of(key))
                    .withHint(Messages.text("LayerFiles.misplacedModulesHint"));
        }
        return Problem.of(ProblemCode.WORKSPACE_UNKNOWN_KEY, place, Messages.text("LayerFiles.misplacedKey", key))
                .withPath(KeyPath.of(key))
                .withHint(Messages.text("LayerFiles.misplacedKeyHint"));
    }

    private @Nullable Layer readLayer(String path, boolean ofModule) {
        ReadFile read = files.layer(path);
        return read == null ? null : layer(path, read, ofModule);
    }

    private static LabelFile labelFile(String path, ReadFile read) {
        Entries<? extends Written> entries = Contents.entriesOrNone(read.root());
        if (!entries.has("modules")) {
            return new LabelFile(layer(path, read, false), ModuleNames.NONE);
        }
        Problems problems = new Problems();
        problems.addAll(read.problems());
        ModuleNames modules = ModuleNames.read(entries.get("modules"), KeyPath.of("modules"), problems);
        Entries<Written> data = ArrayEntries.Builder.<Written>startingWith(entries, 0)
                .remove(entries.indexOf("modules"))
                .build();
        ReadFile rest = new ReadFile(new WrittenMapping(data, Origin.file(path)), problems.list());
        return new LabelFile(layer(path, rest, false), modules);
    }

    private static Layer layer(String path, ReadFile read, boolean ofModule) {
        Problems problems = new Problems();
        problems.addAll(read.problems());
        Entries<? extends Written> entries = Contents.entries(read.root());
        ArrayEntries.Builder<Written> data = new ArrayEntries.Builder<>();
        for (int i = 0; entries != null && i < entries.size(); i++) {
            String key = entries.key(i);
            if (OWN.contains(key)) {
                problems.add(notOwn(key, entries.keyOrigin(i)));
            } else if (ofModule && key.equals(DEPLOYMENT)) {
                problems.add(Problem.of(
                                ProblemCode.DEPLOYMENT_NOT_HERE,
                                entries.keyOrigin(i),
                                Messages.text("LayerFiles.deploymentInModule"))
                        .withPath(KeyPath.of(key))
                        .withHint(Messages.text("LayerFiles.deploymentHint")));
            } else {
                data.add(key, entries.keyOrigin(i), entries.value(i));
            }
        }
        return new Layer(path, data.build(), problems.list());
    }
}
