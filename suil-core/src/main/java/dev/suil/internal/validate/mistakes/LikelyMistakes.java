package dev.suil.internal.validate.mistakes;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleWarnings;
import dev.suil.internal.module.declare.Declarer;
import dev.suil.internal.plan.PlanScope;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.resolve.NotATypo;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.resolve.explain.Explainer.ExplainedLayer;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.EarlierFiles;
import dev.suil.internal.workspace.WorkspaceFiles;
import dev.suil.internal.yaml.ReadFile;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the weaker signs of a mistake that can explain why an object is no longer declared: a name that is near another,
 * and a file or a list that is empty. A slip has refused the node before. Reads nothing before it is first asked.
 */
public final class LikelyMistakes implements PlanScope.Mistakes {

    private static final String MODULES = "modules";

    private final ResolvedRun directory;
    private final Node node;
    private final List<LoadedModule> modules;
    private final Lazy<List<Sign>> signs = new Lazy<>(this::find);

    /**
     * @param hides tests the name of a module
     * @param wasIn whether an earlier commit had the same
     */
    private record Sign(String reason, Predicate<String> hides, Predicate<EarlierFiles> wasIn) {}

    public LikelyMistakes(Directory directory, Declarer declarer, Node node) {
        this.directory = ResolvedRun.of(directory);
        this.node = node;
        this.modules = declarer.touched(node);
    }

    @Override
    public Optional<String> hiding(String module, EarlierFiles earlier) {
        return modules.stream()
                .filter(one -> one.name().equals(module))
                .findFirst()
                .flatMap(code -> ModuleWarnings.of(code).likelyMistake(earlier))
                .or(() -> signs.get().stream()
                        .filter(sign ->
                                sign.hides().test(module) && !sign.wasIn().test(earlier))
                        .map(Sign::reason)
                        .findFirst());
    }

    private List<Sign> find() {
        WorkspaceData data = directory.workspace();
        if (data == null) {
            return List.of();
        }
        WorkspaceFiles files = data.layers().files();
        List<Sign> all = new ArrayList<>();
        Stream.of(ModuleMistakes.of(directory, node, modules), MistakeSearch.ofNode(directory, node))
                .flatMap(List::stream)
                .forEach(mistake -> all.add(sign(mistake, files)));
        all.addAll(nearLabels(data));
        emptyFile(files, data.roleFile(node.role()), module -> true).ifPresent(all::add);
        for (ExplainedLayer one :
                data.nodeLayers().explain(directory.loaded(node).files(), List.of())) {
            String path = YamlFiles.asYaml(one.lookup().file());
            String owner = one.lookup().module();
            if (owner != null) {
                emptyFile(files, path, owner::equals).ifPresent(all::add);
            }
            Entries<? extends Written> entries =
                    entries(one.layer() != null && path.startsWith("data/") ? files.layer(path) : null);
            if (Contents.isNull(entries.get(MODULES))) {
                all.add(new Sign(
                        Messages.text("LikelyMistakes.noValue", entries.keyOrigin(entries.indexOf(MODULES)), MODULES),
                        module -> true,
                        sameKey(files, path, MODULES)));
            }
        }
        return all;
    }

    /** A module that the node no longer has can only be hidden by a mistake in a list of modules. */
    private Sign sign(Mistake mistake, WorkspaceFiles files) {
        Problem problem = mistake.problem();
        Origin place = problem.place();
        KeyPath path = problem.path();
        Predicate<EarlierFiles> wasIn = problem.code() == ProblemCode.WORKSPACE_UNUSED_KEY
                        && place != null
                        && place.file().startsWith("data/")
                        && path != null
                        && path.segments().size() == 1
                ? sameKey(files, place.file(), path.segments().get(0))
                : earlier -> false;
        return new Sign(
                place + ": " + problem.message(),
                module -> mistake.changes().test(KeyPath.of(node.moduleNames().contains(module) ? module : MODULES)),
                wasIn);
    }

    private static Optional<Sign> emptyFile(WorkspaceFiles files, String path, Predicate<String> hides) {
        return Optional.ofNullable(files.layer(path))
                .filter(ReadFile::blank)
                .map(any -> files.stored(path))
                .map(stored -> new Sign(
                        Messages.text("LikelyMistakes.empty", stored),
                        hides,
                        earlier -> earlier.had(stored, old -> entries(old).size() == 0)));
    }

    /** Finds a label that has almost the name of one that selects layers. Its layer may be gone too, so it needs no warning. */
    private List<Sign> nearLabels(WorkspaceData data) {
        WorkspaceFiles files = data.layers().files();
        Set<String> known = new LabelTypos(data, List.of()).inHierarchy().keySet();
        List<String> missing =
                known.stream().filter(name -> !node.labels().containsKey(name)).toList();
        List<Sign> found = new ArrayList<>();
        for (String file : List.of(data.roleFile(node.role()), data.nodeFile(node.name()))) {
            Entries<? extends Written> labels =
                    Contents.entriesOrNone(entries(files.layer(file)).get("labels"));
            for (int i = 0; i < labels.size(); i++) {
                String name = labels.key(i);
                Origin place = labels.keyOrigin(i);
                Suggest.nearest(name, known.contains(name) ? List.of() : missing)
                        .filter(any -> !new NotATypo(data).accepts(place, name))
                        .ifPresent(near -> found.add(new Sign(
                                Messages.text("LikelyMistakes.nearLabel", place, name, near),
                                module -> true,
                                sameKey(files, file, "labels").and(sameKey(files, CommonFile.FILE, "hierarchy")))));
            }
        }
        return found;
    }

    /** Whether a layer had the top-level key with the same content. */
    private static Predicate<EarlierFiles> sameKey(WorkspaceFiles files, String layer, String key) {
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

    private static Entries<? extends Written> entries(@Nullable ReadFile file) {
        return Contents.entriesOrNone(file == null ? null : file.root());
    }
}
