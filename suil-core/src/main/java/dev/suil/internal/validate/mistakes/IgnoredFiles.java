package dev.suil.internal.validate.mistakes;

import dev.suil.LayerSource;
import dev.suil.Run;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.support.problem.NameTypos;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.validate.mistakes.MeantLayers.Match;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.Hierarchy;
import dev.suil.internal.workspace.LayerPattern;
import dev.suil.internal.workspace.MemoryLayers;
import dev.suil.internal.workspace.NearNames;
import dev.suil.internal.workspace.WorkspaceFiles;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the files under {@code data/} that seem to be meant for a run, but are not read. */
final class IgnoredFiles {

    /** Stops endless recursion through a link to a parent folder. */
    private static final int DEEPEST = 20;

    private static final String DATA = "data/";

    private final WorkspaceData data;
    private final WorkspaceFiles files;
    private final Hierarchy hierarchy;
    private final Run run;
    private final RunValues values;
    private final Reach reach;
    private final boolean everything;
    private final MeantLayers layers;
    private final LayerReaders readers;

    private final List<Mistake> found = new ArrayList<>();
    private final List<String> shared = new ArrayList<>();

    /** How far the search goes. */
    enum Reach {
        /** A run of one node skips the files that are named after other nodes. There may be many. */
        RUN,
        /** Before a removal, only the node files themselves are skipped. */
        REMOVAL,
        /** Files that concern no node are reported too. */
        WORKSPACE
    }

    IgnoredFiles(WorkspaceData data, Run run, RunValues values, MeantLayers layers, Reach reach) {
        this.data = data;
        this.files = data.layers().files();
        this.hierarchy = data.common().hierarchy();
        this.run = run;
        this.values = values;
        this.reach = reach;
        this.everything = reach == Reach.WORKSPACE;
        this.layers = layers;
        this.readers = new LayerReaders(data, values, everything);
        walk("data", 0);
        hierarchy.patterns().stream()
                .map(LayerPattern::text)
                .filter(text -> text.matches("[\\w-]+/[^/]+"))
                .map(text -> text.substring(0, text.indexOf('/')))
                .distinct()
                .filter(folder -> !files.isFolder(DATA + folder) && files.isFolder(folder))
                .forEach(this::besideData);
        if (run.namedNodes().size() == 1 && values.has("node", run.name())) {
            files.hidden(data.nodeFile(run.name()))
                    .ifPresent(problem -> found.add(mistake(problem, true).changing(KeyPath.ROOT)));
        }
    }

    /** A slip in a label says best why a file is not read, because it names both places. */
    List<Mistake> mistakes(LabelTypos labels) {
        List<Mistake> all = new ArrayList<>(labels.namesInLayers(readers.labelled(), layers));
        for (List<Mistake> more : List.of(labels.valuesInLayers(readers.labelled(), layers), found)) {
            Set<String> explained = all.stream()
                    .filter(Mistake::refused)
                    .map(one -> String.valueOf(one.problem().place()))
                    .collect(Collectors.toSet());
            more.stream()
                    .filter(one ->
                            !explained.contains(String.valueOf(one.problem().place())))
                    .forEach(all::add);
        }
        return all;
    }

    /** The paths of the layers that belong to no single node. */
    List<String> shared() {
        return shared;
    }

    private void walk(String folder, int depth) {
        List<LayerPattern> inside = hierarchy.patterns().stream()
                .filter(pattern -> (DATA + pattern.text()).startsWith(folder + "/"))
                .toList();
        boolean ofOtherNodes = run.namedNodes().size() == 1
                && !inside.isEmpty()
                && inside.stream().allMatch(pattern -> startsWithNode(pattern, folder));
        if (ofOtherNodes && inside.size() == 1 && layers.isOfNodes(inside.get(0))) {
            return;
        }
        Set<String> names = inMemory(folder);
        names.addAll(files.names(folder));
        for (String name : names) {
            String path = folder + "/" + name;
            if (name.startsWith(".")
                    || ofOtherNodes && reach == Reach.RUN && !mayBeOfNode(name)
                    || isUsualNodeFile(folder, name)) {
                continue;
            }
            if (NearNames.isLayer(name)
                    || (!files.isFolder(path) && inMemory(path).isEmpty())) {
                check(path, name);
            } else if (depth < DEEPEST) {
                walk(path, depth + 1);
            }
        }
    }

    /** Finds the layers in a folder that is beside {@code data/} instead of in it. Other programs may have such folders too. */
    private void besideData(String folder) {
        for (String name : files.names(folder)) {
            String path = folder + "/" + name;
            Predicate<KeyPath> changes = layers.changes(path);
            Optional.of(DATA + path)
                    .filter(YamlFiles::isYaml)
                    .flatMap(layers::of)
                    .filter(any ->
                            values.modules().values().stream().map(KeyPath::of).anyMatch(changes))
                    .map(meant -> unmatched(path, hierarchy).withHint(Messages.text("IgnoredFiles.moveHint", meant)))
                    .ifPresent(problem -> found.add(mistake(problem, true).changing(changes)));
        }
    }

    private boolean mayBeOfNode(String name) {
        return name.regionMatches(true, 0, run.name(), 0, run.name().length())
                || NameTypos.isSlip(LayerReaders.stem(name), run.name());
    }

    /** Other sources are not listed: they may be slow, or know only the folders of nodes and roles. */
    private Set<String> inMemory(String folder) {
        Set<String> names = new TreeSet<>();
        for (LayerSource source : data.surroundings().sources()) {
            if (source instanceof MemoryLayers memory) {
                names.addAll(memory.names(folder));
            }
        }
        return names;
    }

    private static boolean startsWithNode(LayerPattern pattern, String folder) {
        return (DATA + pattern.text()).startsWith(folder + "/{node}");
    }

    /** Saves matching the patterns for most files of a large run. */
    private boolean isUsualNodeFile(String folder, String name) {
        return name.endsWith(YamlFiles.YAML)
                && values.has("node", name.substring(0, name.length() - YamlFiles.YAML.length()))
                && hierarchy.nodes().text().equals("nodes/{node}.yaml")
                && folder.equals("data/nodes");
    }

    private void check(String path, String name) {
        List<Match> direct = layers.matches(path);
        if (!direct.isEmpty() || path.equals(CommonFile.FILE)) {
            checkValues(path, path, direct);
            return;
        } else if (NearNames.isPutAside(name)) {
            return;
        }
        Optional<String> near = NearNames.meant(name);
        String meantName = near.orElse(name + YamlFiles.YAML);
        String meant = path.substring(0, path.length() - name.length()) + meantName;
        List<Match> matches = layers.matches(meant);
        boolean common = meant.equals(CommonFile.FILE);
        if (!NearNames.isLayer(name)) {
            boolean isNear = near.isPresent() ? common || !matches.isEmpty() || everything : isBare(name, matches);
            if (isNear && (everything || common || concerns(path, matches))) {
                report(path, wrongEnding(path, meantName));
            } else if (isNear && near.isPresent()) {
                checkValues(path, meant, matches); // the rest of its name may be wrong too
            }
        } else if (common || !matches.isEmpty()) {
            checkValues(path, meant, matches);
            if (name.endsWith(YamlFiles.YML) && (everything || common || concerns(path, matches))) {
                files.hidden(meant).ifPresent(problem -> report(path, problem));
            }
        } else {
            Optional<String> right = layers.of(path);
            if (right.isPresent()) {
                report(path, unmatched(path, hierarchy).withHint(Messages.text("IgnoredFiles.moveHint", right.get())));
            } else if (YamlFiles.isYaml(name) && namesRun(meant)) {
                report(path, unmatched(path, hierarchy));
            } else {
                readers.unread(path, meant, matches).ifPresent(problem -> report(path, problem));
            }
        }
    }

    private void report(String path, Problem problem) {
        boolean slip = layers.of(path).isPresent();
        Mistake mistake = mistake(problem, slip);
        found.add(slip || !isOfOthers(path) ? mistake.changing(layers.changes(path)) : mistake);
    }

    /** A comment can name the file by its path, or by any name in its path. */
    static Mistake mistake(Problem problem, boolean refused) {
        String path = Objects.requireNonNull(problem.place()).file();
        String name = path.substring(path.lastIndexOf('/') + 1);
        Stream<String> others =
                Stream.of(path, LayerReaders.stem(NearNames.meant(name).orElse(name)));
        return Mistake.of(
                problem,
                refused,
                Stream.concat(others, Stream.of(path.split("/", 0)).skip(1)).toArray(String[]::new));
    }

    /** A file in a wrong folder gets a warning if any name in its path is one of the run's, also the name of a module. */
    private boolean isOfOthers(String path) {
        List<String> names = LayerReaders.segments(path);
        return reach == Reach.REMOVAL
                && layers.matches(YamlFiles.asYaml(path)).isEmpty()
                && names.stream().noneMatch(name -> values.has("node", name) || values.has("role", name))
                && names.stream()
                        .filter(name -> !values.has("module", name))
                        .anyMatch(name ->
                                data.roles().contains(name) || data.nodeNames().contains(name));
    }

    private static boolean isBare(String name, List<Match> matches) {
        return !matches.isEmpty() && !NearNames.isDocument(name);
    }

    static Problem wrongEnding(String path, String meantName) {
        return Problem.of(ProblemCode.WORKSPACE_UNUSED_FILE, Origin.file(path), Messages.text("IgnoredFiles.ending"))
                .withHint(Messages.text("IgnoredFiles.endingHint", meantName));
    }

    static Problem unmatched(String path, Hierarchy hierarchy) {
        return Problem.of(ProblemCode.WORKSPACE_UNUSED_FILE, Origin.file(path), Messages.text("IgnoredFiles.unmatched"))
                .withOther(hierarchy.nodes().origin())
                .withHint(Messages.text("IgnoredFiles.unmatchedHint"));
    }

    static Problem wrongValue(String path, String placeholder, String written, String meant) {
        return Problem.of(
                        ProblemCode.WORKSPACE_UNUSED_FILE,
                        Origin.file(path),
                        Messages.text("IgnoredFiles.value", placeholder, meant, written))
                .withHint(
                        placeholder.equals("family") && !written.equalsIgnoreCase(meant)
                                ? Messages.text("IgnoredFiles.familyHint", meant)
                                : Messages.text("IgnoredFiles.valueHint", meant));
    }

    /** Whether a part of the path is the name of something in the run. */
    private boolean namesRun(String path) {
        String below = path.substring(DATA.length(), path.length() - YamlFiles.YAML.length());
        return Stream.of(below.split("/", -1)).anyMatch(values::mentions)
                || run.isAll() && RunValues.lower(path).startsWith(hierarchy.nodesFolder() + "/");
    }

    /** Whether a node of the run would read the file if it had the right name, or the file would add a node. */
    private boolean concerns(String path, List<Match> matches) {
        return matches.stream()
                .anyMatch(match ->
                        isOfRun(match) || layers.isOfNodes(match.pattern()) && (run.isAll() || layers.joinsRun(path)));
    }

    private boolean isOfRun(Match match) {
        return match.values().entrySet().stream()
                .allMatch(value -> values.mayHave(value.getKey(), values.meant(value.getKey(), value.getValue())));
    }

    /** Reports the file if it can only be matched with a value that is almost one of the run's. */
    private void checkValues(String path, String layer, List<Match> matches) {
        if (!matches.isEmpty()
                && matches.stream().noneMatch(match -> match.pattern().has("node"))) {
            shared.add(layer);
        }
        Problem first = null;
        for (Match match : matches) {
            Problem miss = hierarchy.isOwnFile(match.pattern()) ? null : miss(path, layer, match);
            if (miss == null) {
                if (!layer.equals(CommonFile.FILE)) {
                    readers.unread(path, layer, matches).ifPresent(problem -> report(path, problem));
                }
                return;
            }
            first = first == null ? miss : first;
        }
        if (first != null) {
            report(path, first);
        }
    }

    private @Nullable Problem miss(String path, String layer, Match match) {
        Problem miss = null;
        for (Map.Entry<String, String> value : match.values().entrySet()) {
            String placeholder = value.getKey();
            String written = value.getValue();
            String meant = layers.value(layer, placeholder, written);
            if (!values.mayHave(placeholder, meant)) {
                return null;
            } else if (miss == null && !meant.equals(written)) {
                miss = wrongValue(path, placeholder, written, meant);
            }
        }
        return miss;
    }
}
