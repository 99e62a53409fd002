package dev.suil.internal.workspace;

import dev.suil.internal.yaml.ReadFile;
import dev.suil.internal.yaml.YamlReader;
import java.util.Optional;
import java.util.function.Predicate;

/** The files of a workspace in a commit that a host got. An oddity that they had too explains no later change. */
@FunctionalInterface
public interface EarlierFiles {

    EarlierFiles UNKNOWN = path -> Optional.empty();

    /** Empty if the commit lacks the file, or cannot be read. */
    Optional<byte[]> read(String path);

    /** Whether the YAML file was there, could be read, and passes {@code test}. */
    default boolean had(String path, Predicate<ReadFile> test) {
        return read(path)
                .map(bytes -> YamlReader.readLayer(bytes, path))
                .filter(file -> file.root() != null && file.problems().isEmpty())
                .filter(test)
                .isPresent();
    }
}
