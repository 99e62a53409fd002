package dev.suil.internal.validate.mistakes;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Value;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleValues;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.resolve.RoleDefaults;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds misspelt keys in {@code vars}, which imported roles share, and in their parameters. Each module reads only a part of
 * it, so only all modules together can tell.
 */
public final class SharedKeyTypos {

    private SharedKeyTypos() {}

    /** Whether the configuration of another module has the node's {@code vars}, or the defaults of a role. */
    static boolean isShared(Node node, LoadedModule module) {
        Entries<Value> vars = entries(node, RoleDefaults.VARS);
        Entries<Value> own = entries(node, module.name());
        return !module.name().equals(RoleDefaults.VARS)
                && IntStream.range(0, own.size())
                        .anyMatch(i -> RoleDefaults.isFile(own.keyOrigin(i).file())
                                || List.of(RoleDefaults.PLAY, RoleDefaults.OF_PLAY)
                                        .contains(own.key(i))
                                || (vars.has(own.key(i))
                                        && vars.keyOrigin(vars.indexOf(own.key(i)))
                                                .equals(own.keyOrigin(i))));
    }

    private static Entries<Value> entries(Node node, String key) {
        return node.config(key).map(Mapping::entries).orElse(Entries.empty());
    }

    /** {@code directory} must have all nodes. */
    public static List<Problem> of(Directory directory, Collection<LoadedModule> modules) {
        Map<Origin, Problem> found = new LinkedHashMap<>();
        Lazy<Set<String>> read = new Lazy<>(() -> modules.stream()
                .flatMap(module -> ModuleValues.of(module).reads().names().stream())
                .collect(Collectors.toCollection(TreeSet::new)));
        Set<Origin> judged = new HashSet<>();
        for (Node node : directory.nodes()) {
            for (LoadedModule module : modules) {
                Entries<Value> entries = isShared(node, module) ? entries(node, module.name()) : Entries.empty();
                for (int i = 0; i < entries.size(); i++) {
                    String key = entries.key(i);
                    Origin place = entries.keyOrigin(i);
                    KeyPath path = KeyPath.of(
                            entries(node, RoleDefaults.VARS).has(key) ? RoleDefaults.VARS : module.name(), key);
                    if (!place.file().startsWith("modules/") && !read.get().contains(key) && judged.add(place)) {
                        Suggest.nearest(key, read.get())
                                .filter(near -> Suggest.rank(key, near) <= 1
                                        && !key.replaceAll("\\d", "").equals(near.replaceAll("\\d", "")))
                                .ifPresent(near -> found.put(
                                        place,
                                        Problem.of(
                                                        ProblemCode.WORKSPACE_UNUSED_KEY,
                                                        place,
                                                        Messages.text("SharedKeyTypos.unread", key))
                                                .withPath(path)
                                                .withHint(Messages.text("Suggest.didYouMean", near))));
                    }
                }
            }
        }

        return List.copyOf(found.values());
    }
}
