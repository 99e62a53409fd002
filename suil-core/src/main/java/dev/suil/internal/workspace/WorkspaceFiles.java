package dev.suil.internal.workspace;

import dev.suil.LayerSource;
import dev.suil.SuilException;
import dev.suil.data.Origin;
import dev.suil.internal.files.DiskFolder;
import dev.suil.internal.files.FileTree;
import dev.suil.internal.files.MissingSubmodules;
import dev.suil.internal.files.Placeholder;
import dev.suil.internal.files.Revision;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.support.threads.CancelledException;
import dev.suil.internal.support.threads.Workers;
import dev.suil.internal.yaml.ReadFile;
import dev.suil.internal.yaml.SharedTexts;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads workspace files by their relative paths. A layer can also be a JSON file or come from another source; it then
 * has the path of the YAML file that it replaces. A {@code .yml} file is read if nothing else has its {@code .yaml}
 * path. Temporary files are never listed. Thread-safe.
 */
public final class WorkspaceFiles {

    /** The maximum size of a file. Data files are never that large. */
    private static final int LIMIT = 16 << 20;

    private static final String MODULES = "modules/";

    private static final ReadFile UNPARSED = new ReadFile(null, List.of());

    private static final String FACTS = OsCache.FOLDER + "/";

    private final Revision revision;
    private final DiskFolder disk;
    private final MissingSubmodules submodules;
    private final Path state;
    /** The folders that replace {@code modules/<name>}, by that name. */
    private final Map<String, ModuleHomes.Home> elsewhere;

    private final LayerSources sources;
    private final SharedTexts texts = new SharedTexts();
    private final Inputs inputs = new Inputs();

    private final Map<String, String> stored = new ConcurrentHashMap<>();

    /**
     * Creates a reader for a workspace's files.
     *
     * @param modules where its modules are; a link that leads out of a checkout is never followed
     * @param sources where layers come from besides files
     */
    public WorkspaceFiles(ModuleHomes modules, List<LayerSource> sources) {
        this(modules.revision(), modules.surroundings().state(), modules.elsewhere(), sources);
    }

    WorkspaceFiles(Revision revision, Path state, Map<String, ModuleHomes.Home> elsewhere, List<LayerSource> sources) {
        this.revision = revision;
        this.disk = new DiskFolder(revision.root());
        this.submodules = new MissingSubmodules(disk, "");
        this.state = state;
        this.elsewhere = Map.copyOf(elsewhere);
        List<LayerSource> all = new ArrayList<>();
        all.add(new JsonFiles(this));
        sources.forEach(source -> all.add(new ProgramSource(source)));
        this.sources = new LayerSources(all);
    }

    public Path root() {
        return revision.root();
    }

    /** The folder whose {@code facts} has those of {@code node}: the state folder, or else the workspace. */
    public Path withFactsOf(String node) {
        return state.equals(root()) || Files.isDirectory(state.resolve(FACTS + node)) ? state : root();
    }

    /**
     * Reads a layer; null if there is none. If it exists twice, only the first is used, and the duplicate is reported.
     */
    public @Nullable ReadFile layer(String path) {
        return single(path, versions(path));
    }

    /** Reads a layer from all places that have it: first the YAML file, then the JSON file, then the sources. */
    public List<ReadFile> versions(String path) {
        return versions(path, new Inputs.Noting(layerReader(path)));
    }

    private List<ReadFile> versions(String path, Inputs.Noting noting) {
        ReadFile file = noting.found(read(path, noting));
        List<ReadFile> others = others(path, noting);
        if (file == null && others.isEmpty()) {
            file = yml(path, noting);
        }
        inputs.file(path, Inputs.Kind.LAYER, noting);
        List<ReadFile> all = new ArrayList<>(others);
        if (file != null) {
            all.add(0, file);
        }
        return all;
    }

    /** The first of the {@link #versions} of a layer, with a problem for each other one; null if there is none. */
    public static @Nullable ReadFile single(String path, List<ReadFile> versions) {
        if (versions.size() < 2) {
            return versions.isEmpty() ? null : versions.get(0);
        }
        ReadFile first = versions.get(0);
        List<Problem> problems = new ArrayList<>(first.problems());
        for (ReadFile other : versions.subList(1, versions.size())) {
            if (other.problems().stream().anyMatch(problem -> problem.code() == ProblemCode.WORKSPACE_UNREADABLE)) {
                problems.addAll(other.problems());
                continue;
            }
            problems.add(Problem.of(
                            ProblemCode.WORKSPACE_DUPLICATE_LAYER,
                            place(other, path),
                            Messages.text("WorkspaceFiles.layerExistsTwice"))
                    .withOther(place(first, path))
                    .withHint(Messages.text("MappingBuilder.duplicateKeyHint")));
        }
        return new ReadFile(first.root(), problems);
    }

    /** The file that was read, or the name of the source that replaces it. */
    public static Origin place(ReadFile read, String path) {
        Origin within = read.root() != null
                ? read.root().origin()
                : read.problems().isEmpty() ? null : read.problems().get(0).place();
        return Origin.file(within == null ? path : within.file());
    }

    /** Reads {@code data/common.yaml}: the file, or else what a source has. A workspace without a folder needs neither. */
    @Nullable
    ReadFile common() {
        ReadFile read = file(CommonFile.FILE);
        if (read == null && sources.size() > 1) {
            read = layer(CommonFile.FILE);
        }
        return read == null && MemoryLayers.isNoFolder(root()) ? asLayer(new byte[0], CommonFile.FILE) : read;
    }

    /** Reads a file that can contain tags, lookups and secrets; null if there is no such file. */
    public @Nullable ReadFile file(String path) {
        return alone(path, new Inputs.Noting(layerReader(path)));
    }

    /** Reads a file without merge tags or lookups; null if there is no such file. */
    public @Nullable ReadFile plain(String path) {
        return alone(path, new Inputs.Noting(this::asPlain));
    }

    /** Reads a node's facts from the file that suil writes, or else from the first source that has them. */
    public @Nullable ReadFile facts(String path) {
        return facts(path, new Inputs.Noting(this::asPlain));
    }

    private @Nullable ReadFile facts(String path, Inputs.Noting noting) {
        ReadFile file = noting.found(read(path, noting));
        if (file == null) {
            List<ReadFile> others = others(path, noting);
            file = others.isEmpty() ? yml(path, noting) : others.get(0);
        }
        inputs.file(path, Inputs.Kind.FACTS, noting);
        return file;
    }

    private @Nullable ReadFile alone(String path, Inputs.Noting noting) {
        ReadFile file = noting.found(read(path, noting));
        if (file == null) {
            file = yml(path, noting);
        }
        inputs.file(path, Inputs.Kind.FILE, noting);
        return file;
    }

    private @Nullable ReadFile yml(String path, Inputs.Noting noting) {
        String yml = YamlFiles.asYml(path);
        if (yml.equals(path) || !locate(yml).isFile()) {
            return null;
        }
        return noting.found(read(yml, noting));
    }

    /** The path of the file that is read for {@code path}: the {@code .yml} file, or else {@code path} itself. */
    public String stored(String path) {
        return stored.computeIfAbsent(path, this::findStored);
    }

    private String findStored(String path) {
        String yml = YamlFiles.asYml(path);
        boolean other = !yml.equals(path) && isFile(yml) && !isFile(path) && !sources.has(path);
        return other ? yml : path;
    }

    /** A warning if a {@code .yml} file is not read, because the {@code .yaml} file {@code path} exists too. */
    public Optional<Problem> hidden(String path) {
        String yml = YamlFiles.asYml(path);
        if (yml.equals(path) || !isFile(yml) || !stored(path).equals(path)) {
            return Optional.empty();
        }
        String json = path.substring(0, path.length() - YamlFiles.YAML.length()) + JsonFiles.JSON;
        String used = !isFile(path) && isFile(json) ? json : path;
        return Optional.of(Problem.of(
                        ProblemCode.WORKSPACE_UNUSED_FILE,
                        Origin.file(shown(yml)),
                        Messages.text("WorkspaceFiles.hidden", used.substring(used.lastIndexOf('/') + 1)))
                .withHint(Messages.text("WorkspaceFiles.hiddenHint")));
    }

    /** The layers with that path that are not YAML files in the workspace. */
    private List<ReadFile> others(String path, Inputs.Noting noting) {
        List<ReadFile> others = sources.read(path, (bytes, name) -> read(bytes, name, noting));
        others.forEach(noting::found);
        return others;
    }

    /** Records the content of a file without parsing it. */
    void note(String path, Inputs.Kind kind) {
        Inputs.Noting noting = new Inputs.Noting((bytes, name) -> UNPARSED);
        switch (kind) {
            case FILE -> alone(path, noting);
            case FACTS -> facts(path, noting);
            case LAYER -> versions(path, noting);
        }
    }

    Inputs inputs() {
        return inputs;
    }

    /** The paths in the workspace whose content is different in {@code now}. */
    public Set<String> changed(WorkspaceFiles now, Workers workers) {
        sources.readAhead().forEach(now::readAhead);
        Set<String> changed = inputs.changed(now, workers);
        changed.addAll(sources.changed(now.sources));
        return changed;
    }

    /** Reads all layers under {@code folder} at once, from the sources that support bulk reads. */
    public void readAhead(String folder) {
        sources.readAhead(folder);
    }

    private @Nullable ReadFile read(String path, BiFunction<byte[], String, ReadFile> reader) {
        if (path.startsWith("data/")) {
            revision.files().need(path);
        }
        try {
            byte[] bytes = content(path);
            if (bytes != null) {
                return read(bytes, shown(path), reader);
            }
            // 'requires.yaml' is also read for modules that no node has.
            return path.startsWith("data/") || path.startsWith(MODULES) && path.contains("/data/")
                    ? missingSubmodule(FileTree.parent(path))
                            .map(problem -> new ReadFile(null, List.of(problem)))
                            .orElse(null)
                    : null;
        } catch (IOException e) {
            endIfInterrupted(e);
            return failed(
                    ProblemCode.WORKSPACE_UNREADABLE,
                    shown(path),
                    isFolder(path)
                            ? Messages.text("WorkspaceFiles.folderNotFile")
                            : Messages.text("ModuleTests.cannotRead", reason(e)));
        }
    }

    /** Returns a problem if {@code folder} belongs to a Git submodule that is not checked out. */
    public Optional<Problem> missingSubmodule(String folder) {
        return home(folder) == null ? submodules.at(folder) : Optional.empty();
    }

    /** @throws SuilException if there is a {@link #missingSubmodule} */
    public void requireCheckedOut(String folder) {
        SuilException.throwIfAny(missingSubmodule(folder).stream().toList());
    }

    private BiFunction<byte[], String, ReadFile> layerReader(String path) {
        return home(path) == null ? this::asLayer : (bytes, name) -> YamlReader.readExternalLayer(bytes, name, texts);
    }

    private ReadFile asLayer(byte[] bytes, String name) {
        return YamlReader.readLayer(bytes, name, texts);
    }

    private ReadFile asPlain(byte[] bytes, String name) {
        return YamlReader.readPlain(bytes, name, texts);
    }

    static ReadFile read(byte[] bytes, String name, BiFunction<byte[], String, ReadFile> reader) {
        Optional<Placeholder> placeholder = Placeholder.of(bytes);
        if (placeholder.isPresent()) {
            return new ReadFile(null, List.of(placeholder.get().problem(Origin.file(name))));
        }
        return bytes.length > LIMIT
                ? failed(ProblemCode.YAML_LIMIT, name, Messages.text("SourceText.fileTooLarge"))
                : reader.apply(bytes, name);
    }

    /** The content of a file, or only zeros if it is larger than {@link #LIMIT}; null if there is no such file. */
    byte @Nullable [] content(String path) throws IOException {
        Located at = locate(path);
        if (home(path) != null && at.tree().leadsOut(at.path())) {
            throw new IOException(Messages.text("WorkspaceFiles.linkOutsideModule"));
        }
        return at.tree()
                .content(at.path(), LIMIT)
                .map(bytes -> bytes.length() > LIMIT ? new byte[LIMIT + 1] : bytes.toArray())
                .orElse(null);
    }

    /** The text of a file of the workspace or of a source, with its comments; empty if there is none. */
    public String text(String path) {
        List<String> texts = new ArrayList<>();
        BiFunction<byte[], String, ReadFile> keep = (bytes, name) -> {
            texts.add(new String(bytes, StandardCharsets.UTF_8));
            return UNPARSED;
        };
        if (!path.startsWith("/") && Revision.covers(path) || path.endsWith(".nix")) {
            read(path, keep);
        }
        if (texts.isEmpty() && path.startsWith("data/")) {
            sources.read(path, keep);
        }
        return String.join("\n", texts);
    }

    /** The file name to show in problems. */
    public String shown(String path) {
        ModuleHomes.Home home = home(path);
        return home == null ? path : FileTree.join(home.shown(), locate(path).path());
    }

    /** The module outside the workspace that contains {@code path}; null if there is none. */
    private ModuleHomes.@Nullable Home home(String path) {
        return elsewhere.isEmpty() || !path.startsWith(MODULES) ? null : elsewhere.get(second(path));
    }

    /** The module in {@code modules/<module>/...}, or the node in {@code facts/<node>/...}. */
    private static String second(String path) {
        int from = path.indexOf('/') + 1;
        int slash = path.indexOf('/', from);
        return slash < 0 ? path.substring(from) : path.substring(from, slash);
    }

    private record Located(FileTree tree, String path) {

        boolean isFile() {
            return tree.isFile(path);
        }
    }

    private Located locate(String path) {
        ModuleHomes.Home home = home(path);
        if (home != null) {
            int slash = path.indexOf('/', MODULES.length());
            return new Located(home.files(), slash < 0 ? "" : path.substring(slash + 1));
        } else if (path.startsWith(FACTS) && !state.equals(root())) {
            return new Located(new DiskFolder(withFactsOf(second(path))), path);
        }
        return new Located(Revision.covers(path) ? revision.files() : disk, path);
    }

    static String reason(IOException e) {
        if (e.getClass() == IOException.class) {
            return String.valueOf(e.getMessage());
        }
        String name = e.getClass().getSimpleName().replace("Exception", "");
        return name.equals("AccessDenied")
                ? Messages.text("WorkspaceFiles.permissionDenied")
                : name + ", " + e.getMessage();
    }

    private static ReadFile failed(ProblemCode code, String path, String message) {
        return new ReadFile(null, List.of(Problem.of(code, Origin.file(path), message)));
    }

    /** An interruption is not a data problem, and must not be cached as one. */
    static void endIfInterrupted(IOException e) {
        if (e instanceof ClosedChannelException || Thread.currentThread().isInterrupted()) {
            throw new CancelledException(e);
        }
    }

    /** The names in a folder, sorted; none if there is no such folder. */
    public List<String> names(String folder) {
        List<String> known = inputs.names(folder);
        if (known != null) {
            return known; // a second listing would hide a change from changed()
        }
        List<String> names = List.of();
        try {
            Located at = locate(folder);
            names = at.tree().names(at.path());
        } catch (IOException e) {
            endIfInterrupted(e);
        }
        inputs.folder(folder, names);
        return names;
    }

    /** Whether a folder has more than {@code limit} files or layers. Does not list all files of a large folder. */
    public boolean hasMore(String folder, int limit) {
        return (inputs.names(folder) == null && disk.hasMore(folder, limit))
                || layerNames(folder).size() > limit;
    }

    /** The names in a folder, including the layers from other sources, sorted. A {@code .yml} file has both names. */
    public List<String> layerNames(String folder) {
        List<String> names = names(folder);
        Set<String> others = sources.names(folder);
        for (String name : names) {
            if (name.endsWith(YamlFiles.YML)) {
                others.add(YamlFiles.asYaml(name));
            }
        }
        return others.isEmpty()
                ? names
                : Stream.concat(names.stream(), others.stream())
                        .distinct()
                        .sorted()
                        .toList();
    }

    /** Whether the layer exists, as a file or in another source. */
    public boolean isLayer(String path) {
        return isFile(path) || sources.has(path) || isFile(YamlFiles.asYml(path));
    }

    /** Whether a source that the program has given has {@code path}. */
    public boolean isInSource(String path) {
        return sources.has(path, 1);
    }

    /** Reads the facts that a source of the program has beside suil's own file; null if there are not both. */
    @Nullable
    ReadFile factsOfSource(String path) {
        return sources.size() > 1 && isFile(path) && isInSource(path)
                ? sources.read(path, this::asPlain).stream()
                        .reduce((first, later) -> later)
                        .orElse(null)
                : null;
    }

    /** Whether the folder exists, or another source has layers in it. */
    public boolean isLayerFolder(String path) {
        return isFolder(path) || !sources.names(path).isEmpty();
    }

    public boolean isFile(String path) {
        boolean is = locate(path).isFile();
        inputs.tested(path, is);
        return is;
    }

    public boolean isFolder(String path) {
        Located at = locate(path);
        boolean is = at.tree().isFolder(at.path());
        inputs.tested(path, is);
        return is;
    }
}
