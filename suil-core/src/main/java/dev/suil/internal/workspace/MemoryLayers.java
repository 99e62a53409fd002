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
            if (!path.matches("(data|facts)(/[^/.][^/]*)+\\.yaml")) {
                throw new IllegalArgumentException(Messages.text("MemoryLayers.invalidPath", path));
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
                .map(path -> path.substring(folder.length() + 1).split("/", 2)[0])
                .collect(Collectors.toSet());
    }

    @Override
    public Optional<Text> read(String path) {
        return Optional.ofNullable(layers.get(path)).map(text -> new Text(path, text.getBytes(StandardCharsets.UTF_8)));
    }
}
