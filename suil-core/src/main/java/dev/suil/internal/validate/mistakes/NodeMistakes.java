package dev.suil.internal.validate.mistakes;

import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.resolve.LoadedNode;
import dev.suil.internal.resolve.UsedKeys;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.resolve.explain.Explainer.ExplainedLayer;
import dev.suil.internal.resolve.provenance.LayerLookup;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.DataFiles;
import dev.suil.internal.workspace.EarlierFiles;
import dev.suil.internal.workspace.Layer;
import dev.suil.internal.workspace.NearNames;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.internal.workspace.WorkspaceFiles;
import dev.suil.internal.yaml.ReadFile;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides which modules of a node are affected by the warnings about its files, and by its empty files and lists. */
public final class NodeMistakes {

    private static final String MODULES = "modules";

    private final WorkspaceData data;
    private final WorkspaceFiles files;
    private final Node node;
    private final List<String> modules;
    private final BiPredicate<String, String> hasKey;
    private final List<Layer> layers = new ArrayList<>();
    private final List<Mistake> found = new ArrayList<>();

    /**
     * @param hides tests the name of a module
     * @param wasIn whether an earlier commit had the same
     */
    private record Mistake(String reason, Predicate<String> hides, Predicate<EarlierFiles> wasIn) {}

    /**
     * @param ofRun the warnings of the run, which may have seen more nodes
     * @param hasKey whether a module knows a key
     */
    public NodeMistakes(WorkspaceData data, Node node, List<Problem> ofRun, BiPredicate<String, String> hasKey) {
        this.data = data;
        this.files = data.layers().files();
        this.node = node;
        this.modules = node.moduleNames();
        this.hasKey = hasKey;
        OsFacts os = node.os().orElse(null);
        LoadedNode loaded = data.load(node.name(), os == null ? Map.of() : Map.of(node.name(), os));
        List<ExplainedLayer> explained = data.nodeLayers().explain(loaded.files(), List.of());
        explained.forEach(one -> Stream.ofNullable(one.layer()).forEach(layers::add));
        labels();
        MistakeSearch.beforeRemoval(data, loaded).forEach(this::warning);
        ofRun.stream()
                .filter(one -> one.code() == ProblemCode.WORKSPACE_UNUSED_KEY)
                .forEach(this::warning);
        explained.forEach(one -> emptyModuleFile(one.lookup()));
        emptyParts();
    }

    /** The first mistake that can hide something of {@code module}, and that {@code earlier} did not have. */
    public Optional<String> hiding(String module, EarlierFiles earlier) {
        return found.stream()
                .filter(mistake ->
                        mistake.hides().test(module) && !mistake.wasIn().test(earlier))
                .map(Mistake::reason)
                .findFirst();
    }

    private void warning(Problem warning) {
        Origin place = warning.place();
        KeyPath path = warning.path();
        Origin label = LabelTypos.isAboutName(warning) ? warning.other() : null;
        if (label != null && warning.code() == ProblemCode.WORKSPACE_UNUSED_FILE) {
            misnamedLabel(place + ": " + warning.message(), label.file());
        } else if (place != null && warning.code() == ProblemCode.WORKSPACE_UNUSED_FILE) {
            unread(place.file());
        } else if (place != null
                && warning.code() == ProblemCode.WORKSPACE_UNUSED_KEY
                && path != null
                && path.segments().size() == 1) {
            unused(path.segments().get(0), place);
        }
    }

    private void unread(String path) {
        List<String> names = List.of(path.split("/", -1));
        if (UsedKeys.isForOthers(Origin.file(path)) || path.startsWith("facts/") || isOfOthers(names)) {
            return;
        }
        String reason = Messages.text("NodeMistakes.unread", path);
        Entries<? extends Written> entries = entries(files.file(path));
        if (names.size() == 3 && names.get(0).equals(MODULES)) {
            boolean requires =
                    Suggest.nearest(stem(names.get(2)), List.of("requires")).isPresent();
            add(reason, requires ? unlisted(root(files.file(path))) : names.get(1)::equals);
            return;
        } else if (entries.has(MODULES)) {
            add(reason, unlisted(entries.get(MODULES)));
        }
        add(reason, module -> entries.has("labels") || modules.contains(module) && entries.has(module));
    }

    /** A file in a misspelt folder gets a warning if any name in its path is one of the node's. */
    private boolean isOfOthers(List<String> path) {
        List<String> names = path.stream().map(NodeMistakes::stem).toList();
        return path.get(0).equals("data")
                && data.common().hierarchy().patterns().stream()
                        .noneMatch(pattern -> DataFiles.regex(pattern)
                                .matcher(YamlFiles.asYaml(String.join("/", path.subList(1, path.size()))))
                                .matches())
                && !names.contains(node.name())
                && !names.contains(node.role())
                && names.stream()
                        .filter(name -> !modules.contains(name))
                        .anyMatch(name ->
                                data.roles().contains(name) || data.nodeNames().contains(name));
    }

    private static String stem(String name) {
        return LayerReaders.stem(NearNames.meant(name).orElse(name));
    }

    private void unused(String key, Origin place) {
        String file = YamlFiles.asYaml(place.file());
        if (NodeModule.of(node).stream().anyMatch(one -> file.equals("modules/" + one.code() + "/requires.yaml"))) {
            add(
                    Messages.text("NodeMistakes.unused", place, key),
                    unlisted(entries(files.file(file)).get(key)));
        }
        for (Layer layer : layers) {
            int index = layer.data().has(key) ? layer.data().indexOf(key) : -1;
            if (index >= 0 && layer.data().keyOrigin(index).equals(place)) {
                misspelt(key, place, layer);
                add(
                        Messages.text("NodeMistakes.unused", place, key),
                        module -> isSettingOf(module, layer, index),
                        sameKey(layer.file(), key));
            }
        }
    }

    private void misspelt(String key, Origin place, Layer layer) {
        boolean common = YamlFiles.asYaml(layer.file()).equals(CommonFile.FILE);
        Optional<String> meant = IgnoredKeys.meant(key, modules)
                .or(() -> Suggest.nearest(key, common ? List.of("hierarchy") : List.of()));
        if (meant.isEmpty() || data.modules().has(key)) {
            return;
        }
        String near = meant.get();
        add(
                Messages.text("NodeMistakes.misspelt", place, key, near),
                switch (near) {
                    case MODULES -> unlisted(layer.data().get(key));
                    case "labels", "hierarchy" -> module -> true;
                    default -> near::equals;
                },
                sameKey(layer.file(), key));
    }

    /** Whether the top-level key at {@code index} looks like a setting of {@code module} without its indentation. */
    private boolean isSettingOf(String module, Layer layer, int index) {
        Entries<Written> entries = layer.data();
        if (!modules.contains(module)) {
            return false;
        }
        boolean follows = index > 0 && entries.key(index - 1).equals(module);
        if (follows && Contents.isNull(entries.value(index - 1))) {
            return true;
        }
        // The settings of a module that was taken out of the list are a mapping with other keys, and may have its name.
        Entries<? extends Written> inside = Contents.entries(entries.value(index));
        return !data.modules().has(entries.key(index))
                && (hasKey.test(module, entries.key(index))
                        || follows
                                && (inside == null
                                        || inside.keys().stream()
                                                .anyMatch(key -> hasKey.test(module, key)
                                                        || hasAnywhere(entries.value(index - 1), key))));
    }

    private static boolean hasAnywhere(Written value, String key) {
        Entries<? extends Written> entries = Contents.entries(value);
        return entries != null
                && (entries.has(key)
                        || IntStream.range(0, entries.size()).anyMatch(i -> hasAnywhere(entries.value(i), key)));
    }

    private void emptyModuleFile(LayerLookup layer) {
        String module = layer.module();
        if (module != null) {
            emptyFile(YamlFiles.asYaml(layer.file()), module::equals);
        }
    }

    private void emptyFile(String path, Predicate<String> hides) {
        ReadFile file = files.layer(path);
        if (file != null && file.blank()) {
            String stored = files.stored(path);
            add(
                    Messages.text("NodeMistakes.empty", stored),
                    hides,
                    earlier -> earlier.had(stored, old -> entries(old).size() == 0));
        }
    }

    private void emptyParts() {
        emptyFile(data.roleFile(node.role()), module -> true);
        for (Layer layer : layers) {
            Entries<? extends Written> entries =
                    entries(layer.file().startsWith("data/") ? files.layer(layer.file()) : null);
            if (Contents.isNull(entries.get(MODULES))) {
                add(
                        Messages.text("NodeMistakes.noValue", entries.keyOrigin(entries.indexOf(MODULES)), MODULES),
                        unlisted(null),
                        sameKey(layer.file(), MODULES));
            }
        }
    }

    /** Finds a label that has almost the name of one that selects layers. Its layer may be gone too, so it needs no warning. */
    private void labels() {
        Set<String> known = new LabelTypos(data, List.of()).inHierarchy().keySet();
        List<String> missing =
                known.stream().filter(name -> !node.labels().containsKey(name)).toList();
        for (String file : List.of(data.roleFile(node.role()), data.nodeFile(node.name()))) {
            Entries<? extends Written> labels =
                    Contents.entries(entries(files.layer(file)).get("labels"));
            for (int i = 0; labels != null && i < labels.size(); i++) {
                String name = labels.key(i);
                Origin place = labels.keyOrigin(i);
                Suggest.nearest(name, known.contains(name) ? List.of() : missing)
                        .ifPresent(
                                near -> misnamedLabel(Messages.text("NodeMistakes.misspelt", place, name, near), file));
            }
        }
    }

    private void misnamedLabel(String reason, String file) {
        add(reason, module -> true, sameKey(file, "labels").and(sameKey(CommonFile.FILE, "hierarchy")));
    }

    /**
     * The modules that the node lacks because {@code list} was not read, and those that would get data from them.
     *
     * @param list null if it is not known which modules it had
     */
    private Predicate<String> unlisted(@Nullable Written list) {
        List<String> ahead = new ArrayList<>(
                list == null || Contents.isNull(list)
                        ? data.modules().names()
                        : Contents.leaves(list)
                                .map(leaf -> leaf instanceof Scalar name ? name.text() : "")
                                .filter(data.modules()::has)
                                .toList());
        boolean any = list == null || ahead.isEmpty();
        Set<String> lacking = new HashSet<>();
        Set<String> withData = new HashSet<>();
        while (!ahead.isEmpty()) {
            String module = ahead.remove(0);
            if (!modules.contains(module) && lacking.add(module)) {
                ahead.addAll(data.layers().requires(module).value().anywhere().keySet());
                data.layers()
                        .defaults(module)
                        .forEach(layer -> withData.addAll(layer.data().keys()));
            }
        }
        return module -> modules.contains(module) ? withData.contains(module) : any || lacking.contains(module);
    }

    private void add(String reason, Predicate<String> hides) {
        add(reason, hides, earlier -> false);
    }

    private void add(String reason, Predicate<String> hides, Predicate<EarlierFiles> wasIn) {
        found.add(new Mistake(reason, hides, wasIn));
    }

    /** Whether a layer had the top-level key with the same content. */
    private Predicate<EarlierFiles> sameKey(String layer, String key) {
        String path = YamlFiles.asYaml(layer);
        return earlier -> {
            ReadFile now = files.layer(path);
            return now != null
                    && earlier.had(
                            WorkspaceFiles.place(now, path).file(),
                            old -> words(entries(old).get(key))
                                    .equals(words(entries(now).get(key))));
        };
    }

    /** The keys and values, without their places. */
    private static List<String> words(@Nullable Written value) {
        Entries<? extends Written> entries = Contents.entries(value);
        List<String> words = new ArrayList<>();
        if (entries != null) {
            for (int i = 0; i < entries.size(); i++) {
                words.add(entries.key(i));
                words.addAll(words(entries.value(i)));
            }
        } else if (value != null) {
            words.add("");
            Contents.leaves(value).forEach(leaf -> words.add(leaf instanceof Scalar scalar ? scalar.text() : ""));
        }
        return words;
    }

    private static @Nullable Written root(@Nullable ReadFile file) {
        return file == null ? null : file.root();
    }

    private static Entries<? extends Written> entries(@Nullable ReadFile file) {
        return Contents.entriesOrNone(root(file));
    }
}
