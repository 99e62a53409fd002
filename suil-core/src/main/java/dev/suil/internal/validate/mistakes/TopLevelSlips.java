package dev.suil.internal.validate.mistakes;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.resolve.LayerFiles;
import dev.suil.internal.resolve.LoadedNode;
import dev.suil.internal.resolve.UsedKeys;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.LabelMap;
import dev.suil.internal.support.data.Overrides;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.support.problem.NameTypos;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.DeploymentKey;
import dev.suil.internal.workspace.Layer;
import dev.suil.internal.workspace.Names;
import dev.suil.internal.workspace.NearNames;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.internal.yaml.ReadFile;
import dev.suil.problem.Problem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the slips among the top-level keys of layers: the misspelt name of a module or of a special key, and a setting that
 * lacks the key above it. It looks at other nodes only if it has found such a key.
 */
final class TopLevelSlips {

    private static final Pattern NESTING = Pattern.compile("\\.|::");
    private static final String DEPLOYMENT = "deployment";

    private final WorkspaceData data;
    private final Set<Origin> judged = new HashSet<>();
    private final List<Mistake> found = new ArrayList<>();

    /** For each set of modules, the names that a key is near, and the layers in which it is no slip. */
    private final Map<Set<String>, Map<String, Known>> known = new HashMap<>();

    private record Known(List<String> near, Set<Layer> correct) {}

    /** @param path where the value would be if the key were right */
    private record Meant(KeyPath path, String hint) {}

    /** Knows the settings of the modules of a node. */
    interface Settings {

        /** The modules that have a setting with this name. */
        Stream<String> having(LoadedNode node, String key);
    }

    /** @param settings null if no module is loaded. The keys in the data of a module then stand for its settings */
    TopLevelSlips(WorkspaceData data, List<LoadedNode> nodes, List<Layer> overrides, @Nullable Settings settings) {
        this.data = data;
        // Nodes with the same modules and OS share their list, and nodes with the same layers their values.
        IdentityHashMap<List<NodeModule>, Set<String>> names = new IdentityHashMap<>();
        IdentityHashMap<Written, Set<String>> seen = new IdentityHashMap<>();
        for (LoadedNode node : nodes) {
            Set<String> own = names.computeIfAbsent(node.modules(), list -> IgnoredKeys.mayHave(data, node));
            Entries<Written> merged = node.data();
            for (int i = 0; i < merged.size(); i++) {
                String key = merged.key(i);
                if (!own.contains(key)
                        && !Names.RESERVED.contains(key)
                        && !own.equals(seen.put(merged.value(i), own))) {
                    check(node, key, own, overrides, settings);
                }
            }
        }
    }

    List<Mistake> mistakes() {
        return found;
    }

    private void check(
            LoadedNode node, String key, Set<String> own, List<Layer> overrides, @Nullable Settings settings) {
        if (settings != null && settings.having(node, key).findAny().isEmpty()) {
            return;
        }
        Known before = known.computeIfAbsent(own, any -> new HashMap<>())
                .computeIfAbsent(
                        key, any -> new Known(near(key, own), Collections.newSetFromMap(new IdentityHashMap<>())));
        List<Layer> layers = new ArrayList<>(data.nodeLayers().found(node.files()));
        layers.addAll(overrides);
        for (Layer layer : layers) {
            int index = layer.data().indexOf(key);
            Origin place = index < 0 ? null : layer.data().keyOrigin(index);
            if (place == null
                    || before.correct().contains(layer)
                    || UsedKeys.isForOthers(place)
                    || judged.contains(place)) {
                continue;
            }
            WrittenKey written = new WrittenKey(layer, layer.data(), index);
            Optional<Meant> meant = settings == null
                    ? misspelt(node, key, own, before.near(), written).or(() -> misplaced(node, key, own, written))
                    : setting(key, written, settings.having(node, key));
            // Whether a label is in the wrong place depends on the node.
            if (meant.isEmpty() && (Contents.entries(written.value()) != null || !isLabel(key))) {
                before.correct().add(layer);
            } else if (meant.isPresent() && judged.add(place) && isUnread(key, written)) {
                Problem problem = IgnoredKeys.unused(key, place, Optional.empty())
                        .withHint(meant.get().hint())
                        .withNode(node.name());
                found.add(Mistake.of(problem, true, key).changing(meant.get().path()));
            }
        }
    }

    private boolean isUnread(String key, WrittenKey written) {
        // The settings of a module are a mapping, so any other value under its name is meant for something else.
        boolean mayBeModule = Contents.entries(written.value()) != null || Contents.isNull(written.value());
        return !(mayBeModule && data.otherReaders().isModule(key))
                && !data.otherReaders().names(KeyPath.of(key))
                && !written.holdsAnchor(data.layers().files());
    }

    private static List<String> near(String key, Set<String> own) {
        return Stream.concat(own.stream().sorted(), Names.RESERVED.stream())
                .filter(name -> NameTypos.isSlip(key, name) || NameTypos.isOneEdit(key, name))
                .toList();
    }

    private Optional<Meant> misspelt(
            LoadedNode node, String key, Set<String> own, List<String> near, WrittenKey written) {
        return near.stream()
                .filter(name -> isSlip(key, name, written.value(), node.data().get(name)))
                .filter(name -> !isSet(name, written) && isRead(name))
                .findFirst()
                .map(name -> new Meant(
                        own.contains(name) || name.equals(DEPLOYMENT) ? KeyPath.of(name) : KeyPath.ROOT,
                        Messages.text("Suggest.didYouMean", name)));
    }

    /** A smaller sign, such as another last letter, counts if both keys have the same settings. */
    private static boolean isSlip(String key, String name, Written value, @Nullable Written right) {
        if (NameTypos.isSlip(key, name) && !key.equals(IgnoredModules.OWN_SSH) && !name.equals("role")) {
            return true;
        }
        return NameTypos.isOneEdit(key, name)
                && !Collections.disjoint(
                        Contents.entriesOrNone(value).keys(),
                        Contents.entriesOrNone(right).keys());
    }

    /** A layer lacks {@code modules} and {@code labels}, so only its file tells whether they are set. */
    private boolean isSet(String name, WrittenKey written) {
        ReadFile file = LayerFiles.OWN.contains(name) && written.layer().file().startsWith("data/")
                ? data.layers().files().layer(written.layer().file())
                : null;
        return written.beside().has(name)
                || file != null && Contents.entriesOrNone(file.root()).has(name);
    }

    /** If nothing reads the right name either, the data is for another program. */
    private boolean isRead(String name) {
        return Names.RESERVED.contains(name)
                || data.modules().has(name)
                || data.modules().homes().code().containsKey(name)
                || data.otherReaders().used().has(name);
    }

    private Optional<Meant> misplaced(LoadedNode node, String key, Set<String> own, WrittenKey written) {
        Entries<? extends Written> inside = Contents.entriesOrNone(written.value());
        String first = NESTING.split(key, 2)[0];
        if (own.contains(first) && isRead(first)) {
            return Optional.of(new Meant(KeyPath.of(first), IgnoredKeys.nested(key)));
        } else if (Contents.entries(written.value()) == null && isLabel(key)) {
            return Optional.of(new Meant(KeyPath.ROOT, belowHint("labels", key, written)))
                    .filter(any -> !(written.value() instanceof Scalar value)
                            || !LabelMap.values(node.labels(), key).contains(value.text()));
        } else if (key.startsWith("ssh_") && DeploymentKey.of(key).isPresent()) {
            return setting(key, written, Stream.of(DEPLOYMENT));
        } else if (inside.size() > 0
                && own.contains(inside.key(0))
                && !NearNames.isForOldFiles(key)
                && inside.keys().stream()
                        .allMatch(name -> own.contains(name)
                                && !written.beside().has(name)
                                && Contents.entries(inside.get(name)) != null
                                && isRead(name))) {
            return Optional.of(new Meant(KeyPath.ROOT, Messages.text("UnreadKeys.unwrapHint", inside.key(0), key)));
        }
        // A layer that is named after a module has the settings of that module.
        Stream<String> owner = Stream.ofNullable(IgnoredKeys.owner(data, node, written.layer()))
                .filter(module -> !written.beside().has(module) && isRead(module))
                .filter(module -> Contents.entries(written.value()) == null
                        || Contents.entriesOrNone(node.data().get(module)).has(key));
        return setting(key, written, owner);
    }

    private boolean isLabel(String key) {
        Scalar environment = data.common().environmentLabel();
        return environment != null && environment.text().equals(key)
                || data.common().hierarchy().patterns().stream().anyMatch(pattern -> pattern.has("label." + key));
    }

    /** The first of the {@code owners} that lacks the setting {@code key} in this layer. One that the layer has comes first. */
    private static Optional<Meant> setting(String key, WrittenKey written, Stream<String> owners) {
        List<String> all = owners.toList();
        Predicate<String> hasIt = owner -> Contents.has(written.beside(), KeyPath.of(owner, key))
                && !Contents.isNull(written.beside().get(owner));
        return all.stream()
                .filter(any -> all.stream().noneMatch(hasIt))
                .min(Comparator.comparing(owner -> !written.beside().has(owner)))
                .map(owner -> new Meant(KeyPath.of(owner, key), belowHint(owner, key, written)));
    }

    private static String belowHint(String owner, String key, WrittenKey written) {
        return Overrides.contain(written.value().origin())
                ? Messages.text("Suggest.didYouMean", owner + "." + key)
                : Messages.text("TopLevelSlips.belowHint", owner, key);
    }
}
