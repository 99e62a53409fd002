package dev.suil.internal.validate.mistakes;

import dev.suil.data.Entries;
import dev.suil.data.Written;
import dev.suil.internal.resolve.LoadedNode;
import dev.suil.internal.resolve.NodeLayers;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Layer;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds typos in {@code --set} paths. A module may read a key that no layer has, so a new key under a module is only
 * reported if it is similar to an existing one.
 */
final class OverrideWarnings {

    private final List<Entries<? extends Written>> roots = new ArrayList<>();
    private final Set<String> modules = new TreeSet<>();
    private final List<Problem> found = new ArrayList<>();

    OverrideWarnings(NodeLayers layers, Collection<LoadedNode> nodes) {
        for (LoadedNode node : nodes) {
            if (node.problems().isEmpty()) {
                roots.add(layers.merge(node.files(), List.of()).data());
                node.modules().forEach(module -> modules.add(module.name()));
            }
        }
    }

    /** @param used whether the workspace uses a top-level key */
    List<Problem> find(List<Layer> overrides, Predicate<String> used) {
        for (Layer override : overrides) {
            String key = override.data().key(0);
            if (modules.contains(key)) {
                compare(key, override.data().value(0), below(roots, key));
            } else if (!roots.isEmpty()
                    && IgnoredKeys.meant(key, modules).isEmpty() // the others are reported as in any layer
                    && !keys(roots).contains(key)
                    && !used.test(key)) {
                found.add(IgnoredKeys.unused(key, override.data().keyOrigin(0), Optional.empty())
                        .withHint(modules.stream()
                                .filter(module -> keys(below(roots, module)).contains(key))
                                .findFirst()
                                .map(module -> Messages.text("Suggest.didYouMean", module + "." + key))
                                .orElse(Messages.text("OverrideWarnings.startWithModule"))));
            }
        }
        return found;
    }

    private void compare(String path, Written value, List<Entries<? extends Written>> existing) {
        @Nullable Entries<? extends Written> set = Contents.entries(value);
        Set<String> known = keys(existing);
        for (int i = 0; set != null && i < set.size(); i++) {
            String key = set.key(i);
            if (known.contains(key)) {
                compare(path + "." + key, set.value(i), below(existing, key));
            } else if (key.length() > 2) { // very short keys all look similar
                Problem added = Problem.of(
                        ProblemCode.WORKSPACE_UNUSED_KEY,
                        set.keyOrigin(i),
                        Messages.text("OverrideWarnings.newKey", path + "." + key));
                Suggest.nearest(key, known)
                        .map(near -> added.withHint(Messages.text("Suggest.didYouMean", path + "." + near)))
                        .ifPresent(found::add);
            }
        }
    }

    private static List<Entries<? extends Written>> below(List<Entries<? extends Written>> mappings, String key) {
        List<Entries<? extends Written>> below = new ArrayList<>();
        for (Entries<? extends Written> mapping : mappings) {
            Optional.<Written>ofNullable(mapping.get(key))
                    .map(Contents::entries)
                    .ifPresent(below::add);
        }
        return below;
    }

    private static Set<String> keys(List<Entries<? extends Written>> mappings) {
        Set<String> keys = new TreeSet<>();
        mappings.forEach(mapping -> keys.addAll(mapping.keys()));
        return keys;
    }
}
