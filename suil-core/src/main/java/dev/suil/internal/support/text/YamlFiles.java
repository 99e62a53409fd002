package dev.suil.internal.support.text;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Finds a YAML file under either ending. Code asks for {@code NAME.yaml}, and gets {@code NAME.yml} if only that
 * exists.
 *
 * <pre>{@code
 * Path file = workspace.resolve(YamlFiles.stored(workspace, "modules.yaml"));
 * }</pre>
 */
public final class YamlFiles {

    public static final String YAML = ".yaml";
    public static final String YML = ".yml";

    private YamlFiles() {}

    /** Whether {@code name} has one of the two endings. */
    public static boolean isYaml(String name) {
        return name.endsWith(YAML) || name.endsWith(YML);
    }

    /** Returns {@code name} with {@code .yaml} instead of {@code .yml}. Other names stay as they are. */
    public static String asYaml(String name) {
        return name.endsWith(YML) ? name.substring(0, name.length() - YML.length()) + YAML : name;
    }

    /** Returns {@code name} with {@code .yml} instead of {@code .yaml}. Other names stay as they are. */
    public static String asYml(String name) {
        return name.endsWith(YAML) ? name.substring(0, name.length() - YAML.length()) + YML : name;
    }

    /** The name under which {@code folder} has the file {@code path}; {@code path} itself if it has neither. */
    public static String stored(Path folder, String path) {
        String yml = asYml(path);
        return Files.isRegularFile(folder.resolve(yml)) && !Files.exists(folder.resolve(path)) ? yml : path;
    }

    /** Whether {@code folder} has the file {@code path}, under either ending. */
    public static boolean exists(Path folder, String path) {
        return Files.isRegularFile(folder.resolve(path)) || Files.isRegularFile(folder.resolve(asYml(path)));
    }
}
