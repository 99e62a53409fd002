package dev.suil.internal.workspace;

import dev.suil.LayerSource;
import dev.suil.LayerSource.Text;
import dev.suil.SuilException;
import dev.suil.data.Origin;
import dev.suil.internal.support.problem.OwnCode;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.yaml.ReadFile;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** All layer sources except YAML files. Caches folder listings. Thread-safe. */
final class LayerSources {

    private final List<LayerSource> sources;
    private final Map<String, List<Set<String>>> folders = new ConcurrentHashMap<>();

    /**
     * Prefetched layers by folder. Each source has a map by path, or null if its layers must be requested individually.
     */
    private final Map<String, List<@Nullable Map<String, Text>>> ahead = new ConcurrentHashMap<>();

    LayerSources(List<LayerSource> sources) {
        this.sources = List.copyOf(sources);
    }

    /**
     * The names that the sources have in a folder.
     *
     * @throws SuilException if a source fails
     */
    Set<String> names(String folder) {
        Set<String> all = new HashSet<>();
        folders.computeIfAbsent(folder, this::list).forEach(all::addAll);
        return all;
    }

    private List<Set<String>> list(String folder) {
        List<Set<String>> names = new ArrayList<>();
        for (LayerSource source : sources) {
            try {
                names.add(Set.copyOf(source.names(folder)));
            } catch (IOException e) {
                WorkspaceFiles.endIfInterrupted(e);
                throw new SuilException(List.of(failed(folder, e)));
            }
        }
        return names;
    }

    /** The folders whose listings are different in {@code now}. */
    Set<String> changed(LayerSources now) {
        Set<String> changed = new HashSet<>();
        folders.forEach((folder, before) -> {
            if (!before.equals(now.folders.computeIfAbsent(folder, now::list))) {
                changed.add(folder);
            }
        });
        return changed;
    }

    /**
     * Reads all layers under a folder at once, from the sources that support bulk reads.
     *
     * @throws SuilException if a source fails
     */
    void readAhead(String folder) {
        ahead.computeIfAbsent(folder, this::readAll);
    }

    int size() {
        return sources.size();
    }

    /** The folders that were prefetched. */
    Set<String> readAhead() {
        return ahead.keySet();
    }

    private List<@Nullable Map<String, Text>> readAll(String folder) {
        List<@Nullable Map<String, Text>> all = new ArrayList<>();
        for (LayerSource source : sources) {
            try {
                all.add(source.readAll(folder).orElse(null));
            } catch (IOException e) {
                WorkspaceFiles.endIfInterrupted(e);
                throw new SuilException(List.of(failed(folder, e)));
            }
        }
        return all;
    }

    private Optional<Text> read(int source, String path) throws IOException {
        for (Map.Entry<String, List<@Nullable Map<String, Text>>> folder : ahead.entrySet()) {
            Map<String, Text> layers = folder.getValue().get(source);
            if (layers != null && path.startsWith(folder.getKey() + "/")) {
                return Optional.ofNullable(
                        layers.get(path.substring(folder.getKey().length() + 1)));
            }
        }
        return sources.get(source).read(path);
    }

    /**
     * Whether a source has the layer. Also true if a source fails, because reading the layer then reports the failure.
     */
    boolean has(String path) {
        return has(path, 0);
    }

    /** Like {@link #has(String)}, without the sources before {@code first}. */
    boolean has(String path, int first) {
        for (int i = first; i < sources.size(); i++) {
            Boolean listed = listed(i, path);
            try {
                if (listed == null ? read(i, path).isPresent() : listed) {
                    return true;
                }
            } catch (IOException e) {
                return true;
            }
        }
        return false;
    }

    /**
     * The layers that the sources have at {@code path}, one for each source.
     *
     * @param reader parses the content of a layer, given its name
     */
    List<ReadFile> read(String path, BiFunction<byte[], String, ReadFile> reader) {
        List<ReadFile> found = new ArrayList<>();
        for (int i = 0; i < sources.size(); i++) {
            if (Boolean.FALSE.equals(listed(i, path))) {
                continue;
            }
            try {
                Optional<Text> text = read(i, path);
                text.ifPresent(is -> found.add(reader.apply(is.content(), is.name())));
            } catch (IOException e) {
                WorkspaceFiles.endIfInterrupted(e);
                found.add(new ReadFile(null, List.of(failed(path, e))));
            }
        }
        return found;
    }

    /** Whether a source has the path; null if its folder was not listed. This saves a request for each node. */
    private @Nullable Boolean listed(int source, String path) {
        int slash = path.lastIndexOf('/');
        List<Set<String>> folder = folders.get(path.substring(0, Math.max(0, slash)));
        return folder == null ? null : folder.get(source).contains(path.substring(slash + 1));
    }

    private static Problem failed(String path, IOException e) {
        return Problem.of(
                        ProblemCode.WORKSPACE_UNREADABLE,
                        Origin.file(path),
                        Messages.text("LayerSources.unreadable", WorkspaceFiles.reason(e)) + OwnCode.at(e))
                .withCause(e);
    }
}
