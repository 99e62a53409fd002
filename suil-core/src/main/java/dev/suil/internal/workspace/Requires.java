package dev.suil.internal.workspace;

import dev.suil.OsFacts;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.yaml.ReadFile;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The modules that a module requires: {@code modules/<m>/requires.yaml}.
 *
 * @param lists the module lists, keyed by {@code all}, {@code <family>} or {@code <family>/<release>}, in file order
 * @param keys the keys as they are written, each with its location
 */
public record Requires(Map<String, ModuleNames> lists, Map<String, Origin> keys) {

    /** The key of the list for every OS. */
    public static final String ALL = "all";

    /** The Python suil's name for {@link #ALL}. */
    public static final String ALSO_ALL = "requires";

    private static final Requires NOTHING = new Requires(Map.of(), Map.of());

    /** The path of a module's file in the workspace. */
    public static String file(String module) {
        return "modules/" + module + "/requires.yaml";
    }

    /** Reads the file. A module without it requires nothing. */
    public static Requires read(WorkspaceFiles files, String module, Problems problems) {
        ReadFile read = files.plain(file(module));
        return read == null ? NOTHING : of(read, problems);
    }

    /** Interprets the file's content. */
    static Requires of(ReadFile read, Problems problems) {
        problems.addAll(read.problems());
        Map<String, ModuleNames> lists = new LinkedHashMap<>();
        Map<String, Origin> keys = new LinkedHashMap<>();
        if (read.root() instanceof Mapping mapping) {
            Entries<?> entries = mapping.entries();
            for (int i = 0; i < entries.size(); i++) {
                keys.put(entries.key(i), entries.keyOrigin(i));
                lists.merge(
                        entries.key(i).equals(ALSO_ALL) ? ALL : entries.key(i),
                        ModuleNames.read(mapping.entries().value(i), KeyPath.of(entries.key(i)), problems),
                        (first, second) -> new ModuleNames(ModuleNames.join(List.of(first, second)), false));
            }
        } else if (read.root() != null && !(read.root() instanceof Scalar scalar && scalar.isNull())) {
            lists.put(ALL, ModuleNames.read(read.root(), KeyPath.ROOT, problems));
        }
        return new Requires(lists, keys);
    }

    /** The modules required on {@code os}, each with its location: those for every OS, its family and its release. */
    public Map<String, Origin> on(@Nullable OsFacts os) {
        return os == null ? on(ALL) : on(os.family() + "/" + os.release());
    }

    /**
     * The modules required on {@code os}, each with its location.
     *
     * @param os {@code <family>/<release>}; {@code <family>} for any other release, {@link #ALL} for any other family
     */
    public Map<String, Origin> on(String os) {
        Map<String, Origin> joined = new LinkedHashMap<>();
        add(joined, ALL);
        int slash = os.indexOf('/');
        if (slash >= 0) {
            add(joined, os.substring(0, slash));
        }
        add(joined, os);
        return joined;
    }

    /** The modules required on at least one OS, each with its location. */
    public Map<String, Origin> anywhere() {
        Map<String, Origin> joined = new LinkedHashMap<>(on(ALL));
        lists.keySet().forEach(os -> add(joined, os));
        return joined;
    }

    private void add(Map<String, Origin> joined, String key) {
        ModuleNames names = lists.get(key);
        if (names != null) {
            names.names().forEach(joined::putIfAbsent);
        }
    }
}
