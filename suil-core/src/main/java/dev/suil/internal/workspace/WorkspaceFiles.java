package dev.suil.internal.workspace;

import dev.suil.CancelledException;
import dev.suil.LayerSource;
import dev.suil.data.Origin;
import dev.suil.internal.text.Messages;
import dev.suil.internal.text.TemporaryFiles;
import dev.suil.internal.text.YamlFiles;
import dev.suil.internal.yaml.ReadFile;
import dev.suil.internal.yaml.SharedTexts;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.ClosedChannelException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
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

    private final Path root;
    /** The folders that replace {@code modules/<name>}, by that name. */
    private final Map<String, Path> checkouts;

    private final ReadOnce ofModules;
    private final LayerSources sources;
    private final SharedTexts texts = new SharedTexts();
    private final Inputs inputs = new Inputs();
    /** The {@code .yaml} paths for which a {@code .yml} file was read. */
    private final Set<String> fromYml = ConcurrentHashMap.newKeySet();

    private final Map<String, String> stored = new ConcurrentHashMap<>();

    /**
     * Creates a reader for a workspace's files.
     *
     * @param modules where its modules are; a link that leads out of a checkout is never followed
     * @param sources where layers come from besides files
     */
    public WorkspaceFiles(ModuleHomes modules, List<LayerSource> sources) {
        this.root = modules.workspace();
        this.checkouts = Map.copyOf(modules.elsewhere());
        this.ofModules = modules.files();
        List<LayerSource> all = new ArrayList<>();
        all.add(new JsonFiles(this));
        all.addAll(sources);
        this.sources = new LayerSources(all);
    }

    public Path root() {
        return root;
    }

    /**
     * Reads a layer; null if there is none. If it exists twice, only the first is used, and the duplicate is reported.
     */
    public @Nullable ReadFile layer(String path) {
        Inputs.Noting noting = new Inputs.Noting(this::asLayer);
        ReadFile file = noting.found(read(path, noting));
        List<ReadFile> others = others(path, noting);
        if (file == null && others.isEmpty()) {
            file = yml(path, noting);
        }
        inputs.file(path, Inputs.Kind.LAYER, noting);
        if (others.isEmpty()) {
            return file;
        }
        ReadFile first = file == null ? others.get(0) : file;
        List<Problem> problems = new ArrayList<>(first.problems());
        for (ReadFile other : file == null ? others.subList(1, others.size()) : others) {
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
    private static Origin place(ReadFile read, String path) {
        Origin within = read.root() != null
                ? read.root().origin()
                : read.problems().isEmpty() ? null : read.problems().get(0).place();
        return Origin.file(within == null ? path : within.file());
    }

    /** Reads a file that can contain tags, lookups and secrets; null if there is no such file. */
    public @Nullable ReadFile file(String path) {
        return alone(path, new Inputs.Noting(this::asLayer));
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
        if (yml.equals(path) || !Files.isRegularFile(resolve(yml, checkout(yml)))) {
            return null;
        }
        fromYml.add(path);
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

    /** Whether the file {@code path}, which was read before, came from a {@code .yml} file. Reads nothing. */
    public boolean isFromYml(String path) {
        return fromYml.contains(path);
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
            case LAYER -> {
                ReadFile file = noting.found(read(path, noting));
                if (others(path, noting).isEmpty() && file == null) {
                    yml(path, noting);
                }
                inputs.file(path, kind, noting);
            }
        }
    }

    Inputs inputs() {
        return inputs;
    }

    /** The files and folders that were read or searched for, including those that do not exist. */
    public Set<Path> read() {
        Set<Path> read = new TreeSet<>(ofModules.paths());
        inputs.paths().forEach(path -> read.add(resolve(path, checkout(path))));
        fromYml.forEach(path -> read.add(resolve(YamlFiles.asYml(path), checkout(path))));
        return read;
    }

    /** The paths in the workspace whose content is different in {@code now}. */
    public Set<String> changed(WorkspaceFiles now) {
        sources.readAhead().forEach(now::readAhead);
        Set<String> changed = inputs.changed(now);
        changed.addAll(sources.changed(now.sources));
        return changed;
    }

    /** Reads all layers under {@code folder} at once, from the sources that support bulk reads. */
    public void readAhead(String folder) {
        sources.readAhead(folder);
    }

    private @Nullable ReadFile read(String path, BiFunction<byte[], String, ReadFile> reader) {
        try {
            byte[] bytes = content(path);
            return bytes == null ? null : read(bytes, shown(path), reader);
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

    private ReadFile asLayer(byte[] bytes, String name) {
        return YamlReader.readLayer(bytes, name, texts);
    }

    private ReadFile asPlain(byte[] bytes, String name) {
        return YamlReader.readPlain(bytes, name, texts);
    }

    private static ReadFile read(byte[] bytes, String name, BiFunction<byte[], String, ReadFile> reader) {
        return bytes.length > LIMIT
                ? failed(ProblemCode.YAML_LIMIT, name, Messages.text("SourceText.fileTooLarge"))
                : reader.apply(bytes, name);
    }

    /** The content of a file, possibly truncated after {@link #LIMIT}; null if there is no such file. */
    byte @Nullable [] content(String path) throws IOException {
        Path checkout = checkout(path);
        Path file = resolve(path, checkout);
        try {
            if (checkout != null && !file.toRealPath().startsWith(checkout.toRealPath())) {
                throw new IOException(Messages.text("WorkspaceFiles.linkOutsideModule"));
            }
            Optional<byte[]> ofModule = path.startsWith(MODULES) ? ofModules.read(file) : Optional.empty();
            return ofModule.isPresent() ? ofModule.get() : bytes(file);
        } catch (NoSuchFileException | NotDirectoryException e) {
            return null;
        } catch (IOException e) {
            endIfInterrupted(e);
            if (isBelowFile(file)) {
                return null;
            }
            throw e;
        }
    }

    /** The file name to show in problems. */
    public String shown(String path) {
        Path checkout = checkout(path);
        return checkout == null ? path : resolve(path, checkout).toString();
    }

    /** The checkout that contains {@code path}; null if the path is in the workspace itself. */
    private @Nullable Path checkout(String path) {
        if (checkouts.isEmpty() || !path.startsWith(MODULES)) {
            return null;
        }
        int slash = path.indexOf('/', MODULES.length());
        return checkouts.get(slash < 0 ? path.substring(MODULES.length()) : path.substring(MODULES.length(), slash));
    }

    private Path resolve(String path, @Nullable Path checkout) {
        if (checkout == null) {
            return root.resolve(path);
        }
        int slash = path.indexOf('/', MODULES.length());
        return slash < 0 ? checkout : checkout.resolve(path.substring(slash + 1));
    }

    private static byte[] bytes(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] whole = new byte[Math.min(in.available(), LIMIT) + 1];
            int length = in.readNBytes(whole, 0, whole.length);
            if (length < whole.length) {
                return Arrays.copyOf(whole, length);
            }
            // The file has grown in the meantime, or the system does not report its size.
            byte[] rest = in.readNBytes(LIMIT + 1 - length);
            byte[] both = Arrays.copyOf(whole, length + rest.length);
            System.arraycopy(rest, 0, both, length, rest.length);
            return both;
        }
    }

    /** Whether the parent of {@code file} is not a folder, which some systems report with platform-specific errors. */
    private static boolean isBelowFile(Path file) {
        Path parent = file.getParent();
        return parent != null && !Files.isDirectory(parent);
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
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(resolve(folder, checkout(folder)))) {
            for (Path entry : entries) {
                String name = String.valueOf(entry.getFileName());
                if (!TemporaryFiles.matches(name)) {
                    names.add(name);
                }
            }
        } catch (IOException e) {
            endIfInterrupted(e);
            inputs.folder(folder, List.of());
            return List.of();
        }
        names.sort(null);
        List<String> sorted = List.copyOf(names);
        inputs.folder(folder, sorted);
        return sorted;
    }

    /** Whether a folder has more than {@code limit} files or layers. Does not list all files of a large folder. */
    public boolean hasMore(String folder, int limit) {
        try (Stream<Path> entries = Files.list(resolve(folder, checkout(folder)))) {
            if (entries.skip(limit).findAny().isPresent()) {
                return true;
            }
        } catch (IOException e) {
            endIfInterrupted(e);
        }
        return layerNames(folder).size() > limit;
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

    /** Whether the folder exists, or another source has layers in it. */
    public boolean isLayerFolder(String path) {
        return isFolder(path) || !sources.names(path).isEmpty();
    }

    public boolean isFile(String path) {
        boolean is = Files.isRegularFile(resolve(path, checkout(path)));
        inputs.tested(path, is);
        return is;
    }

    public boolean isFolder(String path) {
        boolean is = Files.isDirectory(resolve(path, checkout(path)));
        inputs.tested(path, is);
        return is;
    }
}
