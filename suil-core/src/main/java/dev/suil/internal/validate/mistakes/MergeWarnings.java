package dev.suil.internal.validate.mistakes;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.resolve.LayerFiles;
import dev.suil.internal.resolve.LoadedNode;
import dev.suil.internal.resolve.NodeLayers;
import dev.suil.internal.resolve.merge.Merge;
import dev.suil.internal.resolve.merge.Merged;
import dev.suil.internal.resolve.merge.SharedMerges;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Tag;
import dev.suil.internal.support.data.Tagged;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.DataFiles;
import dev.suil.internal.workspace.Layer;
import dev.suil.internal.workspace.LayerPattern;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds suspicious layer merges: a {@code !delete} that has no effect, and list items that two layers add. */
final class MergeWarnings {

    private final boolean osLayers;
    private final LayerFiles files;
    private final Map<Origin, Problem> deletions = new LinkedHashMap<>();
    private final Set<Origin> useful = new HashSet<>();
    private final Map<Pair, Problem> equalItems = new LinkedHashMap<>();

    private record Pair(Origin above, Origin below) {}

    MergeWarnings(DataFiles data, CommonFile common, LayerFiles files) {
        this.files = files;
        this.osLayers = common.hierarchy().patterns().stream()
                .filter(pattern -> pattern.placeholders().stream().anyMatch(LayerPattern.OS::contains))
                .anyMatch(data::anyFits);
    }

    List<Problem> of(List<LoadedNode> nodes, NodeLayers layers) {
        SharedMerges merges = new SharedMerges();
        // A layer and the merged layers below it are compared by identity.
        Set<List<Object>> visited = new HashSet<>();
        nodes.forEach(node -> {
            boolean certain = !node.provisional() || !hasOsLayers(node);
            Search search = new Search(node.name(), certain);
            Merged below = merges.nothing();
            for (Layer layer : layers.found(node.files())) {
                if (visited.add(List.of(below, layer, certain))) {
                    search.mapping(below.data(), layer.data(), KeyPath.ROOT);
                }
                below = merges.over(below, layer);
            }
        });
        List<Problem> warnings = new ArrayList<>();
        deletions.forEach((place, problem) -> {
            if (!useful.contains(place)) {
                warnings.add(problem);
            }
        });
        warnings.addAll(equalItems.values());
        return warnings;
    }

    /** Whether the node may have more layers once its OS is known. */
    private boolean hasOsLayers(LoadedNode node) {
        return osLayers
                || node.modules().stream()
                        .anyMatch(module -> files.files().isFolder("modules/" + module.name() + "/data/os"));
    }

    /** Compares each layer of a node with the merged layers below it. */
    private final class Search {
        private final String node;
        private final boolean certain;

        Search(String node, boolean certain) {
            this.node = node;
            this.certain = certain;
        }

        void mapping(@Nullable Entries<? extends Written> below, Entries<? extends Written> above, KeyPath path) {
            for (int i = 0; i < above.size(); i++) {
                String key = above.key(i);
                Written under = below == null ? null : below.get(key);
                value(under, above.value(i), path.child(key), below == null ? List.of() : below.keys());
            }
        }

        private void value(@Nullable Written below, Written above, KeyPath path, Collection<String> beside) {
            Tag tag = above instanceof Tagged tagged ? tagged.tag() : null;
            Written value = above instanceof Tagged tagged ? tagged.value() : above;
            if (tag == Tag.DELETE) {
                deletion(above.origin(), path, below != null, beside);
                return;
            }
            Entries<? extends Written> entries = Contents.entries(value);
            if (entries != null) {
                mapping(tag == Tag.REPLACE ? null : Contents.entries(below), entries, path);
            } else if (tag == Tag.MERGE) {
                named(below == null ? List.of() : Contents.items(below), Contents.items(value), path);
            } else if (tag != Tag.REPLACE
                    && below != null
                    && Contents.isListLike(below)
                    && Contents.isListLike(value)) {
                equalItems(Contents.items(below), Contents.items(value), path);
            }
        }

        private void named(List<? extends Written> below, List<? extends Written> above, KeyPath path) {
            Map<String, Written> names = new HashMap<>();
            for (Written item : below) {
                String name = Merge.itemName(item);
                if (name != null) {
                    names.put(name, item);
                }
            }
            for (Written item : above) {
                value(names.get(Objects.requireNonNullElse(Merge.itemName(item), "")), item, path, names.keySet());
            }
        }

        private void equalItems(List<? extends Written> below, List<? extends Written> above, KeyPath path) {
            Map<Written, Origin> there = new HashMap<>();
            below.forEach(item -> there.putIfAbsent(item, item.origin()));
            for (Written item : above) {
                Origin first = there.get(item);
                if (first != null && item instanceof Value value && !isEmpty(value)) {
                    equalItem(value, path, first);
                }
            }
        }

        private static boolean isEmpty(Value value) {
            return value instanceof Scalar scalar
                            && (scalar.isNull() || scalar.text().isEmpty())
                    || value instanceof Mapping mapping && mapping.entries().isEmpty()
                    || value instanceof Sequence sequence && sequence.items().isEmpty();
        }

        /**
         * Records a {@code !delete}.
         *
         * @param something whether there is something to delete
         * @param beside the keys of the same mapping, or the names in the same list, for a suggestion
         */
        private void deletion(Origin place, KeyPath path, boolean something, Collection<String> beside) {
            if (something || !certain) {
                useful.add(place);
            } else {
                String name = path.segments().get(path.segments().size() - 1);
                deletions.putIfAbsent(
                        place,
                        Problem.of(
                                        ProblemCode.MERGE_NOTHING_DELETED,
                                        place,
                                        Messages.text("MergeWarnings.nothingToDelete"))
                                .withNode(node)
                                .withPath(path)
                                .withHint(Suggest.didYouMean(name, beside)
                                        .orElse(Messages.text("MergeWarnings.nothingToDeleteHint"))));
            }
        }

        /** Records a list item that a lower layer has already added. */
        private void equalItem(Value item, KeyPath path, Origin below) {
            if (!item.origin().file().equals(below.file())) {
                equalItems.putIfAbsent(
                        new Pair(item.origin(), below),
                        Problem.of(
                                        ProblemCode.MERGE_EQUAL_ITEMS,
                                        item.origin(),
                                        Messages.text("MergeWarnings.duplicateItem"))
                                .withNode(node)
                                .withPath(path)
                                .withOther(below)
                                .withHint(Messages.text("MergeWarnings.duplicateItemHint")));
            }
        }
    }
}
