package dev.suil.internal.resolve;

import dev.suil.OsFacts;
import dev.suil.SuilException;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.files.FileTree;
import dev.suil.internal.files.Revision;
import dev.suil.internal.resolve.merge.References;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.WrittenMapping;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.threads.CancelledException;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.DataFiles;
import dev.suil.internal.workspace.Layer;
import dev.suil.internal.workspace.LayerPattern;
import dev.suil.internal.workspace.ModuleHomes;
import dev.suil.internal.workspace.ModulesFile;
import dev.suil.internal.workspace.Names;
import dev.suil.internal.workspace.ReadyModules;
import dev.suil.internal.workspace.Surroundings;
import dev.suil.internal.workspace.WorkspaceFiles;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The files of a workspace. Each is read once and shared by all runs. Thread-safe. */
public final class WorkspaceData {

    private final LayerFiles layers;
    private final CommonFile common;
    private final ModuleSet modules;
    private final NodeLayers nodeLayers;
    private final OsLayers osLayers;
    private final DataOnlyModules dataOnly;
    private final Lazy<OtherReaders> otherReaders = new Lazy<>(() -> new OtherReaders(this));
    private final JumpHosts jumpHosts = new JumpHosts(this);
    private volatile @Nullable List<String> nodeNames;

    /** @throws SuilException if {@code data/common.yaml} is missing or invalid */
    WorkspaceData(ModuleHomes homes) {
        this(
                homes,
                new LayerFiles(new WorkspaceFiles(homes, homes.surroundings().sources())));
    }

    private WorkspaceData(ModuleHomes homes, LayerFiles layers) {
        this.layers = layers;
        Problems problems = new Problems();
        CommonFile read = CommonFile.read(layers.files(), problems);
        if (read == null || !problems.isEmpty()) {
            throw new SuilException(problems.list());
        }
        layers.files().requireCheckedOut("modules");
        common = read;
        layers.nodesAre(common.hierarchy().nodes());
        nodeLayers = new NodeLayers(layers, common);
        modules = new ModuleSet(layers, homes);
        osLayers = new OsLayers(layers, common, modules.names());
        dataOnly = new DataOnlyModules(layers, osLayers, modules);
    }

    /** Returns a copy with the same layers that takes module code from {@code homes}. */
    WorkspaceData with(ModuleHomes homes) {
        return new WorkspaceData(homes, layers);
    }

    /**
     * Returns the current data of the workspace: this object if no file that was read has changed.
     *
     * @throws SuilException if {@code data/common.yaml} is missing or invalid now
     */
    WorkspaceData refreshed() {
        ModuleHomes before = modules.homes();
        ModuleHomes now = before.refreshed();
        WorkspaceFiles files = new WorkspaceFiles(now, surroundings().sources());
        Set<String> changed = layers.files().changed(files, surroundings().workers());
        return changed.isEmpty()
                        && now.modules().equals(before.modules())
                        && now.elsewhere().keySet().equals(before.elsewhere().keySet())
                        && before.revision().continueAs(now.revision())
                ? this
                : new WorkspaceData(now, layers.with(files, changed));
    }

    public Revision revision() {
        return modules.homes().revision();
    }

    public Surroundings surroundings() {
        return modules.homes().surroundings();
    }

    public LayerFiles layers() {
        return layers;
    }

    public CommonFile common() {
        return common;
    }

    /** Whether {@code module} requires another module on any OS. */
    public boolean requiresOthers(String module) {
        return !layers.requires(module).value().anywhere().isEmpty();
    }

    /** Reads one node, outside a run. {@code systems} win over the saved OS. */
    public LoadedNode load(String node, Map<String, OsFacts> systems) {
        try (Cancellation cancellation = new Cancellation()) {
            return new NodeLoader(this, systems, List.of(), cancellation).load(node);
        }
    }

    public ModuleSet modules() {
        return modules;
    }

    public NodeLayers nodeLayers() {
        return nodeLayers;
    }

    public JumpHosts jumpHosts() {
        return jumpHosts;
    }

    OsLayers osLayers() {
        return osLayers;
    }

    /** Whether the configuration of {@code module} may depend on a node's OS. */
    public boolean dependsOnOs(String module) {
        return osLayers.have(KeyPath.of(module)) || osLayers.areReferredTo();
    }

    DataOnlyModules dataOnly() {
        return dataOnly;
    }

    public OtherReaders otherReaders() {
        return otherReaders.get();
    }

    /** The names of all node files, valid or not, sorted. Does not read the files. */
    public List<String> nodeNames() {
        List<String> known = nodeNames;
        if (known == null) {
            known = PatternSearch.find(layers.files(), common.hierarchy().nodes(), "node");
            nodeNames = known;
        }
        return known;
    }

    /** The names of all roles that have a file, sorted. */
    public List<String> roles() {
        return PatternSearch.find(layers.files(), common.hierarchy().roles(), "role").stream()
                .filter(Names::isName)
                .toList();
    }

    /** The path to a node's file. */
    public String nodeFile(String node) {
        return "data/" + common.hierarchy().nodes().path(placeholder -> node);
    }

    /** The path to a role's file. */
    public String roleFile(String role) {
        return "data/" + common.hierarchy().roles().path(placeholder -> role);
    }

    /** The values of a label in all roles and nodes. This reads their files. */
    public List<String> labelValues(String label) {
        return Stream.concat(
                        roles().stream().map(this::roleFile),
                        nodeNames().stream().map(this::nodeFile))
                .flatMap(path -> Stream.ofNullable(layers.own(path)))
                .flatMap(OwnFile::parts)
                .flatMap(file -> Stream.ofNullable(file.labels().get(label)))
                .flatMap(one -> one.values().stream())
                .map(Scalar::text)
                .distinct()
                .toList();
    }

    /**
     * Finds mistakes in module names. A module without a folder and without an entry in modules.yaml may still be
     * correct, because a module can consist of data only. Thread-safe.
     */
    static final class DataOnlyModules {

        private final LayerFiles layers;
        private final OsLayers osLayers;
        private final ModuleSet modules;
        private final Lazy<Boolean> anyCode;
        private final Lazy<Set<String>> keys;

        DataOnlyModules(LayerFiles layers, OsLayers osLayers, ModuleSet modules) {
            this.layers = layers;
            this.osLayers = osLayers;
            this.modules = modules;
            this.anyCode = new Lazy<>(() ->
                    modules.names().stream().anyMatch(name -> modules.isFromElsewhere(name) || layers.hasCode(name)));
            this.keys = new Lazy<>(this::readKeys);
        }

        /**
         * Finds the mistakes in a node's modules.
         *
         * @param listed the modules listed for the node, with their locations
         * @param merged the node's data
         */
        List<Problem> check(String node, Map<String, Origin> listed, Entries<Written> merged) {
            List<Problem> problems = new ArrayList<>();
            listed.forEach((name, place) -> {
                if (!modules.has(name) && anyCode.get()) {
                    boolean data = merged.has(name)
                            || osLayers.have(KeyPath.of(name))
                            || keys.get().contains(name);
                    if (!data || modules.hasFile()) {
                        problems.add(mistake(name, place, data).withNode(node).withPath(KeyPath.of("modules")));
                    }
                }
            });
            return problems;
        }

        private Problem mistake(String name, Origin place, boolean data) {
            String near = ReadyModules.hint(name)
                    .or(() -> Suggest.didYouMean(name, modules.names()))
                    .orElse(null);
            if (data) {
                return Problem.of(
                                ProblemCode.MODULE_MISSING, place, Messages.text("WorkspaceData.unlistedModule", name))
                        .withOther(Origin.file(ModulesFile.FILE))
                        .withHint(near != null ? near : Messages.text("WorkspaceData.addModuleHint", name));
            }
            return Problem.of(ProblemCode.MODULE_UNKNOWN, place, Messages.text("WorkspaceData.unknownModule", name))
                    .withHint(near != null ? near : Messages.text("WorkspaceData.createModuleHint", name));
        }

        /** The top-level keys of all layers. */
        private Set<String> readKeys() {
            Set<String> found = new HashSet<>();
            layers.all().forEach(file -> found.addAll(file.layer().data().keys()));
            modules.names().stream()
                    .flatMap(layers::defaults)
                    .forEach(layer -> found.addAll(layer.data().keys()));
            return found;
        }
    }

    /** Finds the values of a placeholder in file paths: the names of all nodes or roles that have a file. */
    private static final class PatternSearch {

        private final WorkspaceFiles files;
        private final String[] segments;
        private final String placeholder;
        private final Set<String> found = new TreeSet<>();

        private PatternSearch(WorkspaceFiles files, LayerPattern pattern, String placeholder) {
            this.files = files;
            this.segments = pattern.text().split("/", -1);
            this.placeholder = "{" + placeholder + "}";
        }

        /**
         * Returns the values of {@code placeholder}, the only placeholder in {@code pattern}, sorted. They may be
         * invalid.
         */
        public static List<String> find(WorkspaceFiles files, LayerPattern pattern, String placeholder) {
            PatternSearch search = new PatternSearch(files, pattern, placeholder);
            search.descend("data", 0, null);
            return List.copyOf(search.found);
        }

        private void descend(String folder, int depth, @Nullable String name) {
            String segment = segments[depth];
            boolean last = depth == segments.length - 1;
            if (!segment.contains(placeholder)) {
                step(folder + "/" + segment, depth, last, name);
                return;
            }
            if (name != null) {
                step(folder + "/" + segment.replace(placeholder, name), depth, last, name);
                return;
            }
            Pattern regex = regex(segment);
            List<String> entries = files.layerNames(folder);
            files.requireCheckedOut(folder);
            for (String entry : entries) {
                Matcher matcher = regex.matcher(entry);
                if (matcher.matches()) {
                    step(folder + "/" + entry, depth, last, matcher.group(1));
                }
            }
        }

        private void step(String path, int depth, boolean last, @Nullable String name) {
            if (Thread.currentThread().isInterrupted()) {
                throw new CancelledException();
            }
            if (last && name != null && files.isLayer(path)) {
                found.add(name);
            } else if (!last && files.isLayerFolder(path)) {
                descend(path, depth + 1, name);
            } else {
                files.requireCheckedOut(FileTree.parent(path));
            }
        }

        /** The first placeholder of the segment matches any text. The others must match the same text. */
        private Pattern regex(String segment) {
            StringBuilder regex = new StringBuilder();
            String[] literals = segment.split(Pattern.quote(placeholder), -1);
            for (int i = 0; i < literals.length; i++) {
                if (i > 0) {
                    regex.append(i == 1 ? "(.+)" : "\\1");
                }
                regex.append(Pattern.quote(literals[i]));
            }
            return Pattern.compile(regex.toString(), Pattern.DOTALL);
        }
    }

    /** The layers that depend on the OS, for every OS. Thread-safe. */
    static final class OsLayers {

        private final Lazy<List<Layer>> layers;
        private final Lazy<Boolean> referredTo;

        /** @param modules the names of all modules that have a folder */
        OsLayers(LayerFiles files, CommonFile common, Set<String> modules) {
            this.layers = new Lazy<>(() -> find(files, common, modules));
            this.referredTo = new Lazy<>(() -> !layers.get().isEmpty() && isReferredTo(files, modules));
        }

        /** Whether a reference in any layer names a value that an OS layer has. */
        boolean areReferredTo() {
            return referredTo.get();
        }

        List<Layer> all() {
            return layers.get();
        }

        private boolean isReferredTo(LayerFiles files, Set<String> modules) {
            Stream<Layer> ofModules = modules.stream().flatMap(files::defaults);
            return Stream.concat(files.all().stream().map(OwnFile::layer), ofModules)
                    .flatMap(layer -> References.in(new WrittenMapping(layer.data(), Origin.file(layer.file()))))
                    .anyMatch(reference -> reference.paths().stream().anyMatch(this::have));
        }

        private static List<Layer> find(LayerFiles files, CommonFile common, Set<String> modules) {
            List<Layer> found = new ArrayList<>();
            DataFiles data = DataFiles.of(files.files());
            List<LayerPattern> patterns = common.hierarchy().patterns().stream()
                    .filter(pattern -> pattern.placeholders().stream().anyMatch(LayerPattern.OS::contains))
                    .toList();
            for (String path : data.all()) {
                if (patterns.stream().anyMatch(pattern -> data.values(pattern, path) != null)) {
                    Stream.ofNullable(files.site("data/" + path)).forEach(found::add);
                }
            }
            modules.stream().flatMap(files::osData).forEach(found::add);
            return found;
        }

        /** Whether a layer has a value at {@code field}. */
        boolean have(KeyPath field) {
            return layers.get().stream().anyMatch(layer -> Contents.has(layer.data(), field));
        }
    }
}
