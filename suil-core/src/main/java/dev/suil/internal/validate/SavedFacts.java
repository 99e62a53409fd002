package dev.suil.internal.validate;

import dev.suil.data.Mapping;
import dev.suil.data.Secret;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.resolve.LayeredWorkspace;
import dev.suil.internal.resolve.lookup.FactFiles;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.template.PlainValues;
import dev.suil.internal.yaml.ReadFile;
import dev.suil.internal.yaml.SharedTexts;
import dev.suil.internal.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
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

    /** Reads the facts of many nodes. Equal hosts give equal answers to their modules, which are parsed once. Thread-safe. */
    public static final class Reader {
        private final LayeredWorkspace workspace;
        private final SharedTexts texts = new SharedTexts();
        /** A few recent files, placed by their length. */
        private final @Nullable Answers[] recent = new Answers[64];

        @SuppressWarnings("ArrayRecordComponent") // never compared or changed
        private record Answers(byte[] file, Map<String, Map<String, @Nullable Object>> named) {}

        public Reader(LayeredWorkspace workspace) {
            this.workspace = workspace;
        }

        /** @param name the node's folder below {@code facts} */
        public SavedFacts read(String name) {
            Path folder = workspace.withFactsOf(name).resolve("facts").resolve(name);
            Map<String, Object> host = new LinkedHashMap<>();
            parse(content(folder, FactFiles.OF_HOST)).forEach((key, value) -> {
                if (value != null) {
                    host.put(key, value);
                }
            });
            byte[] file = content(folder, FactFiles.OF_MODULES);
            Answers answers = recent[file.length % recent.length];
            if (answers == null || !Arrays.equals(answers.file(), file)) {
                answers = new Answers(file, named(file));
                recent[file.length % recent.length] = answers;
            }
            return new SavedFacts(host, answers.named());
        }

        private Map<String, Map<String, @Nullable Object>> named(byte[] file) {
            Map<String, Map<String, @Nullable Object>> named = new LinkedHashMap<>();
            parse(file).forEach((module, facts) -> {
                if (facts instanceof Map<?, ?> values) {
                    Map<String, @Nullable Object> own = new LinkedHashMap<>();
                    values.forEach((name, value) -> own.put(String.valueOf(name), value));
                    named.put(module, own);
                }
            });
            return named;
        }

        private Map<String, @Nullable Object> parse(byte[] file) {
            ReadFile read = YamlReader.readPlain(file, "", texts);
            return read.problems().isEmpty() && read.root() instanceof Mapping mapping
                    ? PlainValues.of(mapping, Secret::digest)
                    : Map.of();
        }

        private static byte[] content(Path folder, String name) {
            try {
                return Files.readAllBytes(folder.resolve(YamlFiles.stored(folder, name)));
            } catch (IOException e) {
                return new byte[0];
            }
        }
    }

    public Map<String, @Nullable Object> of(LoadedModule module) {
        return named.getOrDefault(module.name(), Map.of());
    }
}
