package dev.suil.internal.validate.mistakes;

import dev.suil.Node;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleScope;
import dev.suil.internal.module.ModuleValues;
import dev.suil.internal.module.ReadKeys;
import dev.suil.internal.resolve.OtherReaders;
import dev.suil.internal.resolve.UsedKeys;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the keys that nothing reads in the configuration of a module without a schema. A value that several nodes share
 * is checked for the first of them.
 */
final class UnreadKeys {

    private final OtherReaders others;
    private final Set<List<Object>> judged = new HashSet<>();
    private final Set<Value> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    /**
     * @param path starts with the module, and has no list positions
     * @param meant the key that the module reads in this place, and that has almost this name
     * @param value its value
     */
    record Key(KeyPath path, String name, Origin place, Optional<String> meant, Value value) {

        /** Whether the module reads this key, or one right below it, in another place, as after a wrong indentation. */
        boolean isMisplaced(ReadKeys reads) {
            return reads.namesAnywhere(name)
                    || value instanceof Mapping mapping
                            && mapping.entries().keys().stream().anyMatch(reads::namesAnywhere);
        }

        Problem warning() {
            String module = path.segments().get(0);
            return Problem.of(ProblemCode.WORKSPACE_UNUSED_KEY, place, Messages.text("UnreadKeys.unread", module, name))
                    .withPath(path)
                    .withHint(meant.map(near -> Messages.text("Suggest.didYouMean", near))
                            .orElse(Messages.text("UnreadKeys.unreadHint")));
        }
    }

    UnreadKeys(OtherReaders others) {
        this.others = others;
    }

    List<Key> of(Node node, LoadedModule module) {
        List<Key> found = new ArrayList<>();

        node.config(module.name())
                .filter(config -> !SharedKeyTypos.isShared(node, module))
                .ifPresent(config -> find(
                        node,
                        config,
                        KeyPath.of(module.name()),
                        ModuleValues.of(module).reads(),
                        found));
        return found;
    }

    private void find(Node node, Value value, KeyPath path, ReadKeys reads, List<Key> found) {
        if (reads.isAll() || !(value instanceof Mapping || value instanceof Sequence) || !seen.add(value)) {
            return;
        }
        if (value instanceof Sequence list) {
            list.items().forEach(item -> find(node, item, path, reads.items(), found));
        } else if (value instanceof Mapping mapping) {
            Entries<Value> entries = mapping.entries();
            for (int i = 0; i < entries.size(); i++) {
                String key = entries.key(i);
                if (!reads.at(key).isNothing()) {
                    find(node, entries.value(i), path.child(key), reads.at(key), found);
                } else if (!UsedKeys.isForOthers(entries.keyOrigin(i))
                        && judged.add(List.of(path, entries.keyOrigin(i)))
                        && !others.read(path.child(key))
                        && !isCopied(node, entries.value(i))) {
                    Set<String> known = reads.names();
                    known.removeAll(path.segments().size() == 1 ? ModuleScope.RESERVED : Set.<String>of());
                    Optional<String> meant = Suggest.nearest(key, known);
                    if (!isDefault(path, entries.keyOrigin(i))
                            || meant.filter(near -> !entries.has(near)).isPresent()) {
                        found.add(new Key(path.child(key), key, entries.keyOrigin(i), meant, entries.value(i)));
                    }
                }
            }
        }
    }

    /** The author of a module may keep a default that it does not use. */
    private static boolean isDefault(KeyPath path, Origin place) {
        return place.file().startsWith("modules/" + path.segments().get(0) + "/data/");
    }

    /** Whether an alias or a reference has put a part of {@code value} in a second place, where it may be read. */
    private static boolean isCopied(Node node, Value value) {
        List<Origin> own = Contents.leaves(value).map(Written::origin).toList();
        Set<Origin> places = own.stream().filter(place -> place.line() > 0).collect(Collectors.toSet());
        return Contents.leaves(node.data())
                        .map(Written::origin)
                        .filter(places::contains)
                        .count()
                > own.size();
    }
}
