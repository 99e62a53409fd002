package dev.suil.ssh.internal.records;

import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.prune.Inquiry;
import dev.suil.internal.state.ledger.LedgerJson;
import dev.suil.internal.state.ledger.Removables;
import dev.suil.internal.types.service.Dependencies;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.internal.yaml.YamlWriter;
import dev.suil.resource.Fact;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Removal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.ReadOnlyFileSystemException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The leftovers that the last run saw on a node, so that the next one reads them in its first exec. */
public final class LeftoverCache {

    private final Path file;

    public LeftoverCache(Path workspace, String node) {
        this.file = workspace.resolve("facts").resolve(node).resolve("leftovers.yaml");
    }

    /** @param dependencies the keys of the {@link Dependencies} that decide whether the leftovers can go */
    public record Expected(List<Inquiry> leftovers, List<String> dependencies) {

        public Set<Fact<?, ?>> reads(NodeContext host) {
            Set<Fact<?, ?>> reads = new LinkedHashSet<>();
            leftovers.forEach(inquiry -> reads.addAll(inquiry.reads(Removables.of(inquiry.removal(), host))));
            dependencies.forEach(key -> reads.add(Dependencies.of(key)));
            return reads;
        }
    }

    /** An unreadable cache counts as empty. */
    public Expected read() {
        List<Inquiry> leftovers = new ArrayList<>();
        List<String> dependencies = List.of();
        try {
            if (Files.exists(file)
                    && YamlReader.readPlain(Files.readAllBytes(file), file.toString())
                                    .root()
                            instanceof Mapping root
                    && root.entries().get("leftovers") instanceof Sequence items) {
                dependencies = texts(root, "dependencies");
                for (Value item : items.items()) {
                    List<String> words = texts(item, "removal");
                    if (!words.isEmpty()) {
                        leftovers.add(new Inquiry(
                                new Removal(words.get(0), words.subList(1, words.size()), false, false),
                                item instanceof Mapping mapping
                                        && mapping.entries().get("deep") instanceof Scalar deep
                                        && deep.text().equals("true"),
                                texts(item, "folders")));
                    }
                }
            }
        } catch (IOException e) {
            leftovers.clear();
        }
        return new Expected(leftovers, dependencies);
    }

    private static List<String> texts(Value item, String key) {
        return item instanceof Mapping mapping && mapping.entries().get(key) instanceof Sequence texts
                ? texts.items().stream()
                        .map(text -> text instanceof Scalar scalar ? scalar.text() : "")
                        .toList()
                : List.of();
    }

    /** Errors are ignored: without the cache, a run only takes one more exec. */
    public void write(Expected expected) {
        List<Object> items = new ArrayList<>();
        expected.leftovers()
                .forEach(inquiry -> items.add(new TreeMap<>(Map.of(
                        "removal",
                        LedgerJson.words(inquiry.removal()),
                        "deep",
                        inquiry.deep(),
                        "folders",
                        inquiry.folders()))));
        try {
            if (items.isEmpty()) {
                Files.deleteIfExists(file);
            } else {
                PrivateFiles.write(
                        file,
                        YamlWriter.write(
                                new TreeMap<>(Map.of("leftovers", items, "dependencies", expected.dependencies()))));
            }
        } catch (IOException | ReadOnlyFileSystemException e) {
            // A dry run also works in a read-only workspace.
        }
    }
}
