package dev.suil.internal.workspace;

import dev.suil.LayerSource;
import dev.suil.internal.support.text.Messages;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Layers that a program holds as text, by path. */
public record MemoryLayers(Map<String, String> layers) implements LayerSource {

    private static final String NO_FOLDER = "/suil-layers";

    public MemoryLayers {
        layers = Map.copyOf(layers);
        for (String path : layers.keySet()) {
            if (!path.matches("(data|facts)(/[^/.][^/]*)+\\.(yaml|json)")) {
                throw new IllegalArgumentException(Messages.text("MemoryLayers.invalidPath", path));
            } else if (path.endsWith(".json") && layers.containsKey(asYaml(path))) {
                throw new IllegalArgumentException(Messages.text("MemoryLayers.twice", path, asYaml(path)));
            }
        }
    }

    /** The root of a workspace without files. It is in Java's own image, where nothing can ever create it. */
    public static Path noFolder() {
        return FileSystems.getFileSystem(URI.create("jrt:/")).getPath(NO_FOLDER);
    }

    static boolean isNoFolder(Path root) {
        return root.toString().equals(NO_FOLDER) && root.equals(noFolder());
    }

    @Override
    public Set<String> names(String folder) {
        return layers.keySet().stream()
                .filter(path -> path.startsWith(folder + "/"))
                .map(path -> asYaml(path).substring(folder.length() + 1).split("/", 2)[0])
                .collect(Collectors.toSet());
    }

    @Override
    public Optional<Text> read(String path) {
        String given = layers.containsKey(path) ? path : path.replaceFirst("\\.yaml$", ".json");
        return path.endsWith(".json")
                ? Optional.empty()
                : Optional.ofNullable(layers.get(given))
                        .map(text -> new Text(given, text.getBytes(StandardCharsets.UTF_8)));
    }

    /** A source serves each layer under the name of a YAML file. */
    private static String asYaml(String path) {
        return path.replaceFirst("\\.json$", ".yaml");
    }
}
