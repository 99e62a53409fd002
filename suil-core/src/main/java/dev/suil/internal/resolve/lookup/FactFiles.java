package dev.suil.internal.resolve.lookup;

import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.resolve.lookup.SuppliedFact.State;
import dev.suil.internal.support.data.Truth;
import dev.suil.internal.workspace.OsCache;
import dev.suil.internal.workspace.WorkspaceFiles;
import dev.suil.internal.yaml.ReadFile;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Reads saved facts for lookups. Each file is read once, so what a run saves does not change its data. Thread-safe. */
public final class FactFiles {

    /** The first name in the path of a fact that every host has. */
    public static final String HOST = "host";

    public static final String OF_HOST = "host.yaml";
    public static final String OF_MODULES = "facts.yaml";

    private final WorkspaceFiles files;
    private final Map<String, Optional<Mapping>> contents = new ConcurrentHashMap<>();

    public FactFiles(WorkspaceFiles files) {
        this.files = files;
    }

    public SuppliedFact ofHost(String node, KeyPath path) {
        return saved(
                node, path, OF_HOST, path.segments().subList(1, path.segments().size()), List.of());
    }

    /** @param code the name of the module's folder */
    public SuppliedFact ofModule(String node, String code, KeyPath path) {
        Mapping module = content("modules/" + code + "/module.yaml");
        Written declared = at(module, List.of("facts", path.segments().get(1)));
        if (module != null && declared == null) {
            return new SuppliedFact(
                    node,
                    path,
                    State.UNDECLARED,
                    null,
                    Instant.EPOCH,
                    Origin.file(module.origin().file()));
        } else if (at(declared, List.of("secret")) instanceof Scalar secret
                && Boolean.TRUE.equals(Truth.ofWord(secret.text()))) {
            return new SuppliedFact(node, path, State.SECRET, null, Instant.EPOCH, secret.origin());
        }
        return saved(node, path, OF_MODULES, path.segments(), path.segments().subList(0, 2));
    }

    /** @param asked what the file has, even as null, if the host was asked for the fact */
    private SuppliedFact saved(String node, KeyPath path, String name, List<String> keys, List<String> asked) {
        String folder = OsCache.FOLDER + "/" + node + "/";
        // A run writes the history last. In this order, an old value never gets a new time.
        FactHistory history = FactHistory.of(content(folder + FactHistory.FILE));
        Mapping content = content(folder + name);
        Written value = at(content, keys);
        Instant read = history.times().getOrDefault(name, Instant.EPOCH);
        if (value != null && FactHistory.hasValue(value)) {
            return new SuppliedFact(node, path, State.KNOWN, value, read, Origin.file(folder + name));
        }
        State state = at(content, asked) == null
                ? State.NEVER_READ
                : history.lost().stream().anyMatch(lost -> lost.isPrefixOf(path)) ? State.LOST : State.KNOWN;
        return new SuppliedFact(node, path, state, null, read, Origin.file(folder + name));
    }

    private static @Nullable Written at(@Nullable Written root, List<String> keys) {
        Written here = root;
        for (String key : keys) {
            here = LookupResult.child(here, key);
        }
        return here;
    }

    /** Null if the file is missing or damaged. */
    private @Nullable Mapping content(String path) {
        return contents.computeIfAbsent(path, unread -> {
                    ReadFile read = files.facts(path);
                    return read != null && read.problems().isEmpty() && read.root() instanceof Mapping mapping
                            ? Optional.of(mapping)
                            : Optional.empty();
                })
                .orElse(null);
    }
}
