package dev.suil.internal.resolve.lookup;

import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.resolve.lookup.SuppliedFact.State;
import dev.suil.internal.support.data.Contents;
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

    /** The folder in {@code facts} for addresses from {@code --set}. No node can have this name. */
    public static final String SET = ".set";

    /** In {@link #SET}, it only saves looking for each node. In a node's folder there, it names the latest address. */
    public static final String LAST = "last.yaml";

    private final WorkspaceFiles files;
    private volatile @Nullable Boolean anySet;
    private final Map<String, Optional<Mapping>> contents = new ConcurrentHashMap<>();

    public FactFiles(WorkspaceFiles files) {
        this.files = files;
    }

    /** The folder below {@code facts} for one address of {@code node}. */
    public static String ofSetAddress(String node, String digest) {
        return SET + "/" + node + "/" + digest;
    }

    /** The folder for the address that {@code --set} last gave {@code node}; null if there is none. */
    public @Nullable String lastSetAddress(String node) {
        Boolean any = anySet;
        if (any == null) {
            any = files.plain(OsCache.FOLDER + "/" + SET + "/" + LAST) != null;
            anySet = any;
        }
        @Nullable ReadFile read = any ? files.plain(OsCache.FOLDER + "/" + ofSetAddress(node, LAST)) : null;
        return read != null
                        && at(read.root(), List.of("folder")) instanceof Scalar digest
                        && digest.text().matches("\\p{XDigit}+")
                ? ofSetAddress(node, digest.text())
                : null;
    }

    public boolean hasHostFacts(String folder) {
        return content(OsCache.FOLDER + "/" + folder + "/" + OF_HOST) != null;
    }

    /** @param folders those below {@code facts} that serve the node, the preferred one first */
    public SuppliedFact ofHost(String node, List<String> folders, KeyPath path) {
        return saved(
                node,
                folders,
                path,
                OF_HOST,
                path.segments().subList(1, path.segments().size()),
                List.of());
    }

    /** @param code the name of the module's folder */
    public SuppliedFact ofModule(String node, List<String> folders, String code, KeyPath path) {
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
        return saved(
                node,
                folders,
                path,
                OF_MODULES,
                path.segments(),
                path.segments().subList(0, 2));
    }

    /** @param asked what the file has, even as null, if the host was asked for the fact */
    private SuppliedFact saved(
            String node, List<String> folders, KeyPath path, String name, List<String> keys, List<String> asked) {
        String folder = OsCache.FOLDER + "/" + folders.get(0) + "/";
        // A run writes the history last. In this order, an old value never gets a new time.
        FactHistory history = FactHistory.of(content(folder + FactHistory.FILE));
        Mapping content = content(folder + name);
        Written value = at(content, keys);
        Instant read = history.times().getOrDefault(name, Instant.EPOCH);
        if (value != null && FactHistory.hasValue(value)) {
            return new SuppliedFact(node, path, State.KNOWN, value, read, Origin.file(folder + name));
        }
        if (at(content, asked) == null && folders.size() > 1) {
            return saved(node, folders.subList(1, folders.size()), path, name, keys, asked);
        }
        State state = at(content, asked) == null
                ? State.NEVER_READ
                : history.lost().stream().anyMatch(lost -> lost.isPrefixOf(path)) ? State.LOST : State.KNOWN;
        return new SuppliedFact(node, path, state, null, read, Origin.file(folder + name));
    }

    private static @Nullable Written at(@Nullable Written root, List<String> keys) {
        Written here = root;
        for (String key : keys) {
            here = Contents.child(here, key);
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
