package dev.suil.internal.validate.mistakes;

import dev.suil.data.Entries;
import dev.suil.data.Origin;
import dev.suil.data.Written;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.WrittenMapping;
import dev.suil.internal.workspace.Layer;
import dev.suil.internal.workspace.WorkspaceFiles;
import dev.suil.internal.yaml.ReadFile;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A key of the merged data, in the layer that has written it.
 *
 * @param beside the mapping that has the key
 */
record WrittenKey(Layer layer, Entries<? extends Written> beside, int index) {

    /** Empty if none of the {@code layers} has a key at {@code place}. */
    static Optional<WrittenKey> at(Origin place, List<Layer> layers) {
        return layers.stream()
                .filter(layer -> layer.data().size() > 0
                        && layer.data().keyOrigin(0).file().equals(place.file()))
                .flatMap(layer -> in(layer, new WrittenMapping(layer.data(), place), place))
                .findFirst();
    }

    private static Stream<WrittenKey> in(Layer layer, Written tagged, Origin place) {
        Written value = Contents.untagged(tagged);
        Entries<? extends Written> entries = Contents.entries(value);
        if (entries == null) {
            return Contents.isList(value)
                    ? Contents.items(value).stream().flatMap(item -> in(layer, item, place))
                    : Stream.empty();
        }
        return IntStream.range(0, entries.size())
                .boxed()
                .flatMap(i -> entries.keyOrigin(i).equals(place)
                        ? Stream.of(new WrittenKey(layer, entries, i))
                        : in(layer, entries.value(i), place));
    }

    Written value() {
        return Contents.untagged(beside.value(index));
    }

    /** Whether an alias in its file repeats a part of its value, which may be read in that place. */
    boolean holdsAnchor(WorkspaceFiles files) {
        String file = beside.keyOrigin(index).file();
        boolean stored = file.startsWith("data/") || file.startsWith("modules/");
        if (stored && files.text(file).indexOf('&') < 0) {
            return false; // saves parsing it again
        }
        ReadFile read = stored ? files.file(file) : null;
        Written root = read == null ? null : read.root();
        return isRepeated(value(), root == null ? new WrittenMapping(layer.data(), Origin.file(file)) : root);
    }

    /** Whether an alias or a reference has put a part of {@code value} in a second place of {@code whole}. */
    static boolean isRepeated(Written value, Written whole) {
        List<Origin> own = Contents.leaves(value).map(Written::origin).toList();
        Set<Origin> places = own.stream().filter(place -> place.line() > 0).collect(Collectors.toSet());
        return Contents.leaves(whole)
                        .map(Written::origin)
                        .filter(places::contains)
                        .count()
                > own.size();
    }
}
