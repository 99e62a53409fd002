package dev.suil.internal.validate.mistakes;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Written;
import dev.suil.internal.module.ReadKeys;
import dev.suil.internal.resolve.LoadedNode;
import dev.suil.internal.resolve.UsedKeys;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.support.problem.NameTypos;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Layer;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the keys that a lookup or a reference misses, because they are misspelt or lack a key above them. */
final class FieldSlips {

    private final WorkspaceData data;
    private final List<Layer> overrides;
    private final NameReaders readers;
    private final ReadNames near = new ReadNames();
    private final Set<Origin> judged = new HashSet<>();

    /** The values that were searched for each set of paths. Nodes with the same layers share them. */
    private final Map<ReadKeys, Set<Written>> seen = new IdentityHashMap<>();

    FieldSlips(WorkspaceData data, List<Layer> overrides) {
        this.data = data;
        this.overrides = overrides;
        this.readers = new NameReaders(data);
    }

    /** @param fields the paths that are read in the data of {@code node} */
    List<Mistake> of(LoadedNode node, ReadKeys fields) {
        List<Mistake> found = new ArrayList<>();
        find(node, node.data(), KeyPath.ROOT, fields, found);
        return found;
    }

    private void find(
            LoadedNode node, Entries<? extends Written> entries, KeyPath path, ReadKeys fields, List<Mistake> found) {
        for (int i = 0; i < entries.size(); i++) {
            String key = entries.key(i);
            ReadKeys below = fields.at(key);
            Entries<? extends Written> inside = Contents.entries(entries.value(i));
            if (below.isNothing()) {
                Origin place = entries.keyOrigin(i);
                meant(path, key, inside, fields)
                        .filter(any -> !UsedKeys.isForOthers(place) && judged.add(place))
                        .flatMap(meant -> slip(node, path.child(key), place, meant))
                        .ifPresent(found::add);
            } else if (inside != null
                    && !below.isAll()
                    && seen.computeIfAbsent(below, any -> Collections.newSetFromMap(new IdentityHashMap<>()))
                            .add(entries.value(i))) {
                find(node, inside, path.child(key), below, found);
            }
        }
    }

    /** The path that is read, and that {@code key} is one slip from. */
    private Optional<KeyPath> meant(
            KeyPath path, String key, @Nullable Entries<? extends Written> inside, ReadKeys fields) {
        return near.meant(key, inside == null ? List.of() : inside.keys(), fields)
                .map(path::child)
                .or(() -> inside == null ? fields.pathTo(key).map(path::join) : Optional.empty());
    }

    private Optional<Mistake> slip(LoadedNode node, KeyPath path, Origin place, KeyPath meant) {
        List<Layer> layers = new ArrayList<>(data.nodeLayers().found(node.files()));
        layers.addAll(overrides);
        String key = path.segments().get(path.segments().size() - 1);
        Problem problem = Problem.of(
                        ProblemCode.WORKSPACE_UNUSED_KEY, place, Messages.text("FieldSlips.missed", key, meant))
                .withPath(path)
                .withNode(node.name())
                .withHint(Messages.text("Suggest.didYouMean", meant));
        return WrittenKey.at(place, layers)
                .filter(written -> !Contents.has(written.layer().data(), meant))
                .filter(written -> !written.holdsAnchor(data.layers().files()) && !readers.read(node, path, place))
                .map(any -> Mistake.of(problem, true, key).changing(meant));
    }

    /** Whether a key of {@code node} is one slip from the first name of {@code field} that it lacks. */
    static boolean isNear(LoadedNode node, KeyPath field) {
        Entries<? extends Written> entries = node.data();
        for (String name : field.segments()) {
            if (!entries.has(name)) {
                return entries.keys().stream().anyMatch(key -> NameTypos.isSlip(name, key));
            }
            entries = Contents.entriesOrNone(entries.get(name));
        }
        return false;
    }
}
