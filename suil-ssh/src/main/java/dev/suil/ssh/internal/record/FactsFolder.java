package dev.suil.ssh.internal.record;

import dev.suil.OsFacts;
import dev.suil.SuilException;
import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.module.template.PlainValues;
import dev.suil.internal.support.problem.StoredFormat;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.workspace.OsCache;
import dev.suil.internal.workspace.yaml.ReadFile;
import dev.suil.internal.workspace.yaml.YamlReader;
import dev.suil.internal.workspace.yaml.YamlWriter;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The {@code facts/} folder, which caches the facts last read from each node. The OS is in {@code suil.yaml}, host
 * facts are in {@code host.yaml}, and module facts are in {@code modules/<module>.yaml}. The folder contains no
 * secrets.
 */
public final class FactsFolder {

    private static final String NAMED = "facts.yaml";

    private final Path folder;

    public FactsFolder(Path workspace) {
        this.folder = workspace.resolve("facts");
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
        PrivateFiles.update(file(node, "host.yaml"), YamlWriter.write(host));
    }

    /**
     * Writes a module's facts.
     *
     * @param facts the facts for each resource, as maps, lists, strings, numbers and booleans
     */
    public void writeModule(String node, String module, Map<String, Object> facts) throws IOException {
        PrivateFiles.update(folder.resolve(node).resolve("modules").resolve(module + ".yaml"), YamlWriter.write(facts));
    }

    /** Writes each module's named facts. */
    public void writeNamed(String node, Map<String, Map<String, @Nullable Object>> facts) throws IOException {
        PrivateFiles.update(file(node, NAMED), YamlWriter.write(facts));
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
        return read(node, "host.yaml").map(FactsFolder::plain).orElse(Map.of());
    }

    private Path file(String node, String name) {
        return folder.resolve(YamlFiles.stored(folder, node + "/" + name));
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
