package dev.suil.ssh.internal.records;

import dev.suil.OsFacts;
import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.resolve.lookup.FactFiles;
import dev.suil.internal.resolve.lookup.FactHistory;
import dev.suil.internal.support.problem.StoredFormat;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.template.PlainValues;
import dev.suil.internal.workspace.OsCache;
import dev.suil.internal.yaml.ReadFile;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.internal.yaml.YamlWriter;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@code facts/} folder, which caches the facts last read from each node. The OS is in {@code suil.yaml}, host
 * facts are in {@code host.yaml}, and module facts are in {@code modules/<module>.yaml}. The folder contains no
 * secrets.
 */
public final class FactsFolder {

    /** A team commits only the OS of each node. */
    private static final String IGNORED = "*\n!/[!.]*/\n!/*/suil.yaml\n";

    private static final String NAMED = FactFiles.OF_MODULES;

    private final Path folder;
    private final boolean renews;
    private final Map<String, String> apart;
    private final Map<String, Set<KeyPath>> changed = new ConcurrentHashMap<>();

    public FactsFolder(Path workspace) {
        this(workspace, false, Map.of());
    }

    /**
     * @param renews whether facts that have not changed get a new time too
     * @param apart the folder below {@code facts} for each node whose address comes from {@code --set}
     */
    public FactsFolder(Path workspace, boolean renews, Map<String, String> apart) {
        this.apart = Map.copyOf(apart);
        this.folder = workspace.resolve("facts");
        this.renews = renews;
    }

    /** The name of the node's folder below {@code facts}. */
    public String nameOf(String node) {
        return apart.getOrDefault(node, node);
    }

    /** The facts whose values this object has added, replaced or removed, by node. */
    public Map<String, Set<KeyPath>> changed() {
        return Map.copyOf(changed);
    }

    /** Saves facts that lookups can read, and notes when they were read and which have lost their value. */
    private void save(String node, String name, String text) throws IOException {
        Path file = file(node, name);
        if (!renews && PrivateFiles.has(file, text)) {
            return;
        }
        Map<KeyPath, Value> before = FactHistory.values(name, read(node, name).orElse(null));
        PrivateFiles.update(file, text);
        Map<KeyPath, Value> now = FactHistory.values(name, read(node, name).orElse(null));
        FactHistory history = FactHistory.of(read(node, FactHistory.FILE).orElse(null));
        PrivateFiles.write(
                file(node, FactHistory.FILE),
                history.after(name, Instant.now(), before.keySet(), now.keySet())
                        .text());
        Stream.concat(before.keySet().stream(), now.keySet().stream())
                .filter(path -> !apart.containsKey(node)
                        || !Files.exists(folder.resolve(node).resolve(name)))
                .filter(path -> !Objects.equals(before.get(path), now.get(path)))
                .forEach(path -> changed.computeIfAbsent(node, any -> ConcurrentHashMap.newKeySet())
                        .add(path));
    }

    /** Whether the file with the node's OS says the same as {@code os}, whichever version wrote it. */
    public boolean hasOs(String node, OsFacts os) {
        return read(node, "suil.yaml")
                .filter(old -> OsCache.newerFormat(old.entries(), node) == null)
                .map(FactsFolder::plain)
                .filter(old -> {
                    old.keySet().removeAll(List.of("format", "suil"));
                    return old.equals(os.asMap());
                })
                .isPresent();
    }

    /** @throws SuilException if the node's facts have a newer format */
    public void writeOs(String node, OsFacts os) throws IOException {
        Optional<Problem> newer = read(node, "suil.yaml").map(old -> OsCache.newerFormat(old.entries(), node));
        if (newer.isPresent()) {
            throw new SuilException(List.of(newer.get()));
        }
        Map<String, Object> values = new LinkedHashMap<>(os.asMap());
        values.put("format", StoredFormat.NUMBER);
        values.put("suil", StoredFormat.VERSION);
        PrivateFiles.update(file(node, "suil.yaml"), YamlWriter.write(values));
    }

    public void writeHost(String node, Map<String, Object> host) throws IOException {
        PrivateFiles.ignoreInGit(folder, IGNORED);
        save(node, FactFiles.OF_HOST, YamlWriter.write(host));
        @Nullable String name = apart.get(node);
        if (name != null) {
            PrivateFiles.update(
                    folder.resolve(FactFiles.ofSetAddress(node, FactFiles.LAST)),
                    YamlWriter.write(Map.of("folder", name.substring(name.lastIndexOf('/') + 1))));
            PrivateFiles.update(
                    folder.resolve(FactFiles.SET).resolve(FactFiles.LAST),
                    YamlWriter.write(Map.of("format", StoredFormat.NUMBER)));
        }
    }

    /**
     * Writes a module's facts.
     *
     * @param facts the facts for each resource, as maps, lists, strings, numbers and booleans
     */
    public void writeModule(String node, String module, Map<String, Object> facts) throws IOException {
        PrivateFiles.update(
                folder.resolve(nameOf(node)).resolve("modules").resolve(module + ".yaml"), YamlWriter.write(facts));
    }

    /** Writes each module's named facts. Returns those that it leaves out, because the file could not be read with them. */
    public List<String> writeNamed(String node, Map<String, Map<String, @Nullable Object>> facts) throws IOException {
        List<String> leftOut = new ArrayList<>();
        if (renews && !facts.isEmpty() || !facts.equals(named(node))) {
            String text = YamlWriter.write(facts);
            save(node, NAMED, isReadable(text) ? text : YamlWriter.write(fitting(facts, leftOut)));
        }
        return leftOut;
    }

    private static Map<String, Map<String, @Nullable Object>> fitting(
            Map<String, Map<String, @Nullable Object>> facts, List<String> leftOut) {
        Map<String, Map<String, @Nullable Object>> kept = new LinkedHashMap<>();
        facts.forEach((module, values) -> {
            Map<String, @Nullable Object> own = new LinkedHashMap<>();
            kept.put(module, own);
            values.forEach((name, value) -> {
                own.put(name, value);
                if (!isReadable(YamlWriter.write(kept))) {
                    own.remove(name);
                    leftOut.add(module + "." + name);
                }
            });
        });
        return kept;
    }

    private static boolean isReadable(String yaml) {
        return YamlReader.readPlain(yaml.getBytes(StandardCharsets.UTF_8), NAMED)
                .problems()
                .isEmpty();
    }

    /** Returns each module's cached named facts, or an empty map if they are missing or unreadable. */
    public Map<String, Map<String, @Nullable Object>> named(String node) {
        Map<String, Map<String, @Nullable Object>> facts = new LinkedHashMap<>();
        read(node, NAMED).ifPresent(mapping -> {
            for (int i = 0; i < mapping.entries().size(); i++) {
                if (mapping.entries().value(i) instanceof Mapping module) {
                    facts.put(mapping.entries().key(i), PlainValues.of(module, Secret::digest));
                }
            }
        });
        return facts;
    }

    /** Returns the cached host facts. An unreadable cache counts as empty, because every run refreshes it. */
    public Map<String, Object> host(String node) {
        return read(node, FactFiles.OF_HOST).map(FactsFolder::plain).orElse(Map.of());
    }

    private Path file(String node, String name) {
        return folder.resolve(YamlFiles.stored(folder, nameOf(node) + "/" + name));
    }

    private Optional<Mapping> read(String node, String name) {
        Path file = file(node, name);
        try {
            ReadFile read = YamlReader.readPlain(Files.readAllBytes(file), file.toString());
            return read.problems().isEmpty() && read.root() instanceof Mapping mapping
                    ? Optional.of(mapping)
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Map<String, Object> plain(Mapping mapping) {
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < mapping.entries().size(); i++) {
            Value value = mapping.entries().value(i);
            if (value instanceof Sequence sequence) {
                List<Object> items = new ArrayList<>();
                sequence.items().forEach(item -> items.add(item instanceof Scalar s ? plain(s) : item.toString()));
                map.put(mapping.entries().key(i), List.copyOf(items));
            } else if (value instanceof Mapping route) {
                map.put(mapping.entries().key(i), PlainValues.of(route, Secret::digest));
            } else if (value instanceof Scalar scalar) {
                map.put(mapping.entries().key(i), plain(scalar));
            }
        }
        return map;
    }

    private static Object plain(Scalar scalar) {
        return scalar.type() == Scalar.Type.INTEGER && scalar.text().matches("[0-9]{1,18}")
                ? (Object) Long.valueOf(scalar.text())
                : scalar.text();
    }
}
