package dev.suil.internal.check.mistakes;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Value;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds misspelt keys in a mapping that modules share with {@code MODULE: !REF "{vars}"}, as imported roles do. Each module
 * reads only a part of it, so only all modules together can tell.
 */
public final class SharedKeyTypos {

    private SharedKeyTypos() {}

    /** Whether the configuration of another module is the node's {@code vars} itself. */
    static boolean isShared(Node node, LoadedModule module) {
        Optional<Origin> shared = node.config("vars")
                .map(Mapping::entries)
                .filter(all -> !all.isEmpty())
                .map(all -> all.keyOrigin(0));
        return shared.isPresent()
                && !module.name().equals("vars")
                && node.config(module.name()).equals(node.config("vars"))
                && shared.equals(
                        node.config(module.name()).map(own -> own.entries().keyOrigin(0)));
    }

    /** {@code directory} must have all nodes. */
    public static List<Problem> of(Directory directory, Collection<LoadedModule> modules) {
        Map<Origin, Problem> found = new LinkedHashMap<>();
        Lazy<Set<String>> read = new Lazy<>(() -> modules.stream()
                .flatMap(module -> module.reads().names().stream())
                .collect(Collectors.toCollection(TreeSet::new)));
        Set<Origin> judged = new HashSet<>();
        for (Node node : directory.nodes()) {
            Mapping shared = node.config("vars").orElse(null);
            if (shared == null || modules.stream().noneMatch(module -> isShared(node, module))) {
                continue;
            }
            Entries<Value> entries = shared.entries();
            for (int i = 0; i < entries.size(); i++) {
                String key = entries.key(i);
                Origin place = entries.keyOrigin(i);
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
                                            .withPath(KeyPath.of("vars", key))
                                            .withHint(Messages.text("Suggest.didYouMean", near))));
                }
            }
        }
        return List.copyOf(found.values());
    }
}
