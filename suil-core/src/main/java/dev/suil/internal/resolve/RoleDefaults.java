package dev.suil.internal.resolve;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.resolve.merge.References;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Reference;
import dev.suil.internal.workspace.Layer;
import dev.suil.internal.workspace.NodeModule;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Gives a module with {@code data/role-defaults.yaml} the variables of an Ansible role. Each key of its configuration is whole
 * from the first of these that has it: the layers under the module's name, the node's {@code vars}, {@link #OF_PLAY}, and that file.
 *
 * @param layer that file
 */
public record RoleDefaults(String module, Layer layer) {

    /** The path in the module's folder. */
    public static final String FILE = "data/role-defaults.yaml";

    /** The top-level key of the variables that these modules share. */
    public static final String VARS = "vars";

    /** The top-level key that lists the roles of each play of the node, also those that stay with Ansible. */
    public static final String PLAYS = "ansible_plays";

    /** The key of the configuration that names the module's play. */
    public static final String PLAY = "from_play";

    /** The key of the configuration with the defaults of other roles that only some nodes of the module have. */
    public static final String OF_PLAY = "play_defaults";

    public static boolean isFile(String path) {
        return path.endsWith("/" + FILE);
    }

    /**
     * The layer with the module's play, and with the entries of {@code vars} that it lacks.
     *
     * @param merged all other layers
     * @param traced whether to refer to plain values too, so that an explanation leads to their layers
     */
    Layer shared(Entries<Written> merged, boolean traced) {
        Entries<? extends Written> own = Contents.entriesOrNone(merged.get(module));
        Entries<? extends Written> vars = Contents.entriesOrNone(merged.get(VARS));
        ArrayEntries.Builder<Written> added = new ArrayEntries.Builder<>(vars.size());
        for (int i = 0; i < vars.size(); i++) {
            if (!own.has(vars.key(i))) {
                KeyPath path = KeyPath.of(VARS, vars.key(i));
                Written value = vars.value(i);
                added.add(
                        vars.key(i),
                        vars.keyOrigin(i),
                        value instanceof Value && !traced
                                ? value
                                : new Reference("{" + path + "}", List.of(path), List.of("", ""), value.origin()));
            }
        }
        Entries<? extends Written> ofPlay = Contents.entriesOrNone(own.get(OF_PLAY));
        for (int i = 0; i < ofPlay.size(); i++) {
            if (!own.has(ofPlay.key(i)) && !vars.has(ofPlay.key(i))) {
                added.add(ofPlay.key(i), ofPlay.keyOrigin(i), ofPlay.value(i));
            }
        }
        Entries<? extends Written> plays = Contents.entriesOrNone(merged.get(PLAYS));
        IntStream.range(0, own.has(PLAY) || vars.has(PLAY) ? 0 : plays.size())
                .filter(i -> Contents.leaves(plays.value(i))
                        .anyMatch(
                                name -> name instanceof Scalar one && one.text().equals(module)))
                .findFirst()
                .ifPresent(i -> added.add(PLAY, plays.keyOrigin(i), Scalar.text(plays.key(i), plays.keyOrigin(i))));
        return new Layer(VARS, with(Entries.empty(), added.build()), List.of());
    }

    /** The file without the defaults that have a value by now, and without those of a module that the node lacks. */
    Layer remaining(Entries<Written> merged, List<NodeModule> modules) {
        Entries<? extends Written> set = Contents.entriesOrNone(merged.get(module));
        Entries<? extends Written> defaults = Contents.entries(layer.data().get(module));
        if (defaults == null) {
            return layer;
        }
        ArrayEntries.Builder<Written> left = ArrayEntries.Builder.startingWith(defaults, 0);
        for (int i = 0; i < defaults.size(); i++) {
            if (set.has(defaults.key(i)) || isOfAbsentModule(defaults.value(i), modules)) {
                left.remove(i);
            }
        }
        return new Layer(layer.file(), with(layer.data(), left.build()), layer.problems());
    }

    private static boolean isOfAbsentModule(Written value, List<NodeModule> modules) {
        return value instanceof Reference reference
                && reference.isWhole()
                && !References.isOfNode(reference.paths().get(0))
                && !List.of(VARS, "deployment")
                        .contains(reference.paths().get(0).segments().get(0))
                && modules.stream()
                        .noneMatch(one -> one.name()
                                .equals(reference.paths().get(0).segments().get(0)));
    }

    private Entries<Written> with(Entries<Written> data, Entries<Written> own) {
        Origin place = Origin.file(layer.file());
        ArrayEntries.Builder<Written> all = ArrayEntries.Builder.startingWith(data, 1);
        Written value = Contents.mapping(own, place);
        return (data.has(module) ? all.set(data.indexOf(module), value) : all.add(module, place, value)).build();
    }
}
