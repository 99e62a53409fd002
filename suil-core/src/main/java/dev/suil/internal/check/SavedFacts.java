package dev.suil.internal.check;

import dev.suil.data.Mapping;
import dev.suil.data.Secret;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.template.PlainValues;
import dev.suil.internal.yaml.ReadFile;
import dev.suil.internal.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The facts that the last run saved for a node. A file that is missing or damaged counts as empty.
 *
 * @param host what templates read as {@code host}
 * @param named what they read as {@code facts}, by module
 */
public record SavedFacts(Map<String, Object> host, Map<String, Map<String, @Nullable Object>> named) {

    public static final SavedFacts NONE = new SavedFacts(Map.of(), Map.of());

    public static SavedFacts read(Path workspace, String node) {
        Path folder = workspace.resolve("facts");
        Map<String, Map<String, @Nullable Object>> named = new LinkedHashMap<>();
        file(folder, node + "/facts.yaml").forEach((module, facts) -> {
            if (facts instanceof Map<?, ?> values) {
                Map<String, @Nullable Object> own = new LinkedHashMap<>();
                values.forEach((name, value) -> own.put(String.valueOf(name), value));
                named.put(module, own);
            }
        });
        Map<String, Object> host = new LinkedHashMap<>();
        file(folder, node + "/host.yaml").forEach((name, value) -> {
            if (value != null) {
                host.put(name, value);
            }
        });
        return new SavedFacts(host, named);
    }

    private static Map<String, @Nullable Object> file(Path folder, String name) {
        try {
            Path file = folder.resolve(YamlFiles.stored(folder, name));
            ReadFile read = YamlReader.readPlain(Files.readAllBytes(file), name);
            return read.problems().isEmpty() && read.root() instanceof Mapping mapping
                    ? PlainValues.of(mapping, Secret::digest)
                    : Map.of();
        } catch (IOException e) {
            return Map.of();
        }
    }

    public Map<String, @Nullable Object> of(LoadedModule module) {
        return named.getOrDefault(module.name(), Map.of());
    }
}
