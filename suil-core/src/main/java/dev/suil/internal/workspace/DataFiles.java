package dev.suil.internal.workspace;

import dev.suil.internal.support.text.YamlFiles;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The YAML files under {@code data/}, and the hierarchy patterns that they match. */
public final class DataFiles {

    /** A depth that no real workspace reaches. It stops endless recursion through a link to a parent folder. */
    private static final int DEEPEST = 20;

    private static final String YAML = ".yaml";
    private static final String JSON = ".json";

    private final Set<String> paths;
    private final Set<String> fromJson;
    private final Map<String, Pattern> regexes = new HashMap<>();

    private DataFiles(Set<String> paths, Set<String> fromJson) {
        this.paths = paths;
        this.fromJson = fromJson;
    }

    public static DataFiles of(WorkspaceFiles files) {
        Set<String> paths = new TreeSet<>();
        Set<String> fromJson = new TreeSet<>();
        add(files, "data", "", 0, paths, fromJson);
        return new DataFiles(paths, fromJson);
    }

    private static void add(
            WorkspaceFiles files, String folder, String prefix, int depth, Set<String> paths, Set<String> fromJson) {
        for (String name : files.names(folder)) {
            if (name.startsWith(".")) {
                continue;
            }
            if (files.isFolder(folder + "/" + name)) {
                if (depth < DEEPEST) {
                    add(files, folder + "/" + name, prefix + name + "/", depth + 1, paths, fromJson);
                }
            } else if (YamlFiles.isYaml(name)) {
                paths.add(prefix + name);
            } else if (name.endsWith(JSON)) { // may replace a YAML file of that name
                fromJson.add(prefix + name.substring(0, name.length() - JSON.length()) + YAML);
            }
        }
    }

    /** The YAML files, by their paths under {@code data/}. */
    public Set<String> all() {
        return paths;
    }

    /** The paths of all layers under {@code data/}. A JSON or {@code .yml} file also has its {@code .yaml} path. */
    public Set<String> layers() {
        Set<String> layers = new TreeSet<>(paths);
        paths.forEach(path -> layers.add(YamlFiles.asYaml(path)));
        layers.remove("common.yml");
        layers.addAll(fromJson);
        return layers;
    }

    /**
     * The value of each placeholder of {@code pattern} in {@code path}; null if the path does not match the pattern.
     */
    public @Nullable Map<String, String> values(LayerPattern pattern, String path) {
        Matcher matcher =
                regexes.computeIfAbsent(pattern.text(), text -> regex(pattern)).matcher(path);
        if (!matcher.matches() && !matcher.reset(YamlFiles.asYaml(path)).matches()) {
            return null;
        }
        Map<String, String> values = new LinkedHashMap<>();
        for (int i = 0; i < pattern.placeholders().size(); i++) {
            values.put(pattern.placeholders().get(i), matcher.group(i + 1));
        }
        return values;
    }

    /** Matches the paths of a pattern, with a group for each placeholder. */
    public static Pattern regex(LayerPattern pattern) {
        StringBuilder regex = new StringBuilder();
        int at = 0;
        String text = pattern.text();
        while (at < text.length()) {
            int open = text.indexOf('{', at);
            int end = open < 0 ? text.length() : open;
            regex.append(Pattern.quote(text.substring(at, end)));
            if (open < 0) {
                break;
            }
            regex.append("([^/]+)");
            at = text.indexOf('}', open) + 1;
        }
        return Pattern.compile(regex.toString());
    }
}
