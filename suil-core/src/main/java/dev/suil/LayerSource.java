package dev.suil;

import dev.suil.internal.workspace.MemoryLayers;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Provides layers from outside the workspace, such as a CMDB or Terraform output. A source serves each layer as if it
 * were a file at a path such as {@code data/nodes/web-01.example.com.yaml}. It can also provide the OS of a node, as
 * {@code facts/<node>/suil.yaml}, and {@code data/common.yaml} if no such file exists.
 *
 * <p>A workspace asks for each folder and each layer once, on the calling thread or its executor, and again when it is
 * {@linkplain OpenWorkspace#refresh refreshed}. It sets no timeout. Exceptions other than {@link IOException} propagate
 * to the caller of the workspace.
 */
public interface LayerSource {

    /**
     * Layers from memory.
     *
     * @param layers YAML or JSON by path, such as {@code data/roles/web.yaml}; the map is copied
     * @throws IllegalArgumentException if a path is not that of a {@code .yaml} or {@code .json} file below {@code data} or {@code facts}
     */
    static LayerSource of(Map<String, String> layers) {
        return new MemoryLayers(layers);
    }

    /**
     * Lists a folder: its layers, named as if they were files, and its subfolders that contain layers. Empty if the
     * source does not have the folder. suil uses this method to find nodes and roles.
     *
     * @param folder relative to the workspace, such as {@code data/nodes}
     */
    Set<String> names(String folder) throws IOException;

    /**
     * The layer at a path; empty if this source does not have it.
     *
     * @param path relative to the workspace
     */
    Optional<Text> read(String path) throws IOException;

    /**
     * Reads all layers under a folder at once, for a slow source. Before a run that needs every node, suil calls this
     * method for the folder that holds the node files and for {@code facts}. If it returns layers, suil does not call
     * {@link #read} for paths under that folder.
     *
     * @param folder relative to the workspace, such as {@code data/nodes}
     * @return the layers by their path relative to the folder, such as {@code web-01.example.com.yaml} in
     *     {@code data/nodes} or {@code web-01.example.com/suil.yaml} in {@code facts}; empty, the default, if suil must
     *     call {@link #read} for each layer
     */
    default Optional<Map<String, Text>> readAll(String folder) throws IOException {
        return Optional.empty();
    }

    /**
     * The content of a layer.
     *
     * @param name the name that problems and explanations show as the file, such as {@code data/nodes/a.json} or
     *     {@code https://cmdb.example.com/nodes/a}
     * @param content YAML or JSON, in UTF-8, at most 16 MiB
     */
    record Text(String name, byte[] content) {}
}
