package dev.suil.internal.validate.mistakes;

import dev.suil.LayerSource;
import dev.suil.Run;
import dev.suil.data.Entries;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.resolve.OwnFile;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.DataFiles;
import dev.suil.internal.workspace.Hierarchy;
import dev.suil.internal.workspace.LayerPattern;
import dev.suil.internal.workspace.MemoryLayers;
import dev.suil.internal.workspace.NearNames;
import dev.suil.internal.workspace.WorkspaceFiles;
import dev.suil.internal.yaml.ReadFile;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the files under {@code data/} that seem to be meant for a run, but are not read. {@code validate}, runs and
 * pruning all ask this class.
 */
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
    private final LayerReaders readers;
    /** By the text of each pattern, because the first comparison of two records takes the JVM a long time. */
    private final Map<String, Pattern> regexes = new HashMap<>();

    private final List<Problem> warnings = new ArrayList<>();
    private final List<String> shared = new ArrayList<>();

    /** A pattern, and the value of each of its placeholders in a path. */
    record Match(LayerPattern pattern, Map<String, String> values) {}

    /** How far the search goes. */
    enum Reach {
        /** A run of one node skips the files that are named after nodes, unless they start with its name. There may be many. */
        RUN,
        /** Before a removal, only the node files themselves are skipped. */
        REMOVAL,
        /** Files that concern no node are reported too. */
        WORKSPACE
    }

    IgnoredFiles(WorkspaceData data, Run run, RunValues values, Reach reach) {
        this.data = data;
        this.files = data.layers().files();
        this.hierarchy = data.common().hierarchy();
        this.run = run;
        this.values = values;
        this.reach = reach;
        this.everything = reach == Reach.WORKSPACE;
        this.readers = new LayerReaders(data, values, everything);
        hierarchy.patterns().forEach(pattern -> regexes.put(pattern.text(), DataFiles.regex(pattern)));
        walk("data", 0);
        if (run.namedNodes().size() == 1 && values.has("node", run.name())) {
            files.hidden(data.nodeFile(run.name())).ifPresent(warnings::add);
        }
    }

    /** A misspelt name of a label says best why a file is not read, and a misspelt value least. */
    List<Problem> warnings(LabelTypos labels) {
        List<Problem> all = new ArrayList<>(labels.namesInLayers(readers.labelled()));
        for (List<Problem> more : List.of(warnings, labels.valuesInLayers(readers.labelled()))) {
            Set<String> explained =
                    all.stream().map(one -> String.valueOf(one.place())).collect(Collectors.toSet());
            more.stream()
                    .filter(one -> reach == Reach.REMOVAL || !explained.contains(String.valueOf(one.place())))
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
        if (ofOtherNodes && inside.size() == 1 && isNodes(inside.get(0))) {
            return;
        }
        Set<String> names = inMemory(folder);
        names.addAll(files.names(folder));
        for (String name : names) {
            String path = folder + "/" + name;
            if (name.startsWith(".")
                    || ofOtherNodes
                            && reach == Reach.RUN
                            && !name.regionMatches(
                                    true, 0, run.name(), 0, run.name().length())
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

    private boolean isNodes(LayerPattern pattern) {
        return pattern.text().equals(hierarchy.nodes().text());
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
        List<Match> direct = matches(path);
        if (!direct.isEmpty() || path.equals(CommonFile.FILE)) {
            checkValues(path, path, direct);
            return;
        }
        Optional<String> near = NearNames.meant(name);
        String meantName = near.orElse(name + YamlFiles.YAML);
        String meant = path.substring(0, path.length() - name.length()) + meantName;
        List<Match> matches = matches(meant);
        boolean common = meant.equals(CommonFile.FILE);
        if (!NearNames.isLayer(name)) {
            boolean isNear = near.isPresent() ? common || !matches.isEmpty() || everything : isBare(name, matches);
            if (isNear && (everything || !NearNames.isPutAside(name) && (common || concerns(path, matches)))) {
                warnings.add(wrongEnding(path, meantName));
            } else if (isNear && near.isPresent() && !NearNames.isPutAside(name)) {
                checkValues(path, meant, matches); // the rest of its name may be wrong too
            }
        } else if (common || !matches.isEmpty()) {
            checkValues(path, meant, matches);
            if (name.endsWith(YamlFiles.YML) && (everything || common || concerns(path, matches))) {
                files.hidden(meant).ifPresent(warnings::add);
            }
        } else if (YamlFiles.isYaml(name) && namesRun(meant)) {
            warnings.add(unmatched(path, hierarchy));
        } else {
            readers.unread(path, meant, matches).ifPresent(warnings::add);
        }
    }

    private static boolean isBare(String name, List<Match> matches) {
        return !matches.isEmpty() && !NearNames.isDocument(name);
    }

    static Problem wrongEnding(String path, String meantName) {
        return Problem.of(ProblemCode.WORKSPACE_UNUSED_FILE, Origin.file(path), Messages.text("IgnoredFiles.ending"))
                .withHint(Messages.text("IgnoredFiles.endingHint", meantName));
    }

    static Problem unmatched(String path, Hierarchy hierarchy) {
        return Problem.of(
                        ProblemCode.WORKSPACE_UNUSED_FILE,
                        Origin.file(path),
                        Messages.text("WorkspaceWarnings.unmatchedFile"))
                .withOther(hierarchy.nodes().origin())
                .withHint(Messages.text("WorkspaceWarnings.unmatchedFileHint"));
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

    private List<Match> matches(String path) {
        List<Match> matches = new ArrayList<>();
        for (LayerPattern pattern : hierarchy.patterns()) {
            Matcher matcher = Objects.requireNonNull(regexes.get(pattern.text()))
                    .matcher(path)
                    .region(DATA.length(), path.length());
            if (matcher.matches()) {
                Map<String, String> found = new LinkedHashMap<>();
                for (int i = 0; i < pattern.placeholders().size(); i++) {
                    found.put(pattern.placeholders().get(i), matcher.group(i + 1));
                }
                matches.add(new Match(pattern, found));
            }
        }
        return matches;
    }

    /** Whether a node of the run would read the file if it had the right name, or the file would add a node. */
    private boolean concerns(String path, List<Match> matches) {
        return matches.stream().anyMatch(match -> isOfRun(match) || isNodes(match.pattern()) && joinsRun(path));
    }

    private boolean isOfRun(Match match) {
        return match.values().entrySet().stream()
                .allMatch(value -> values.mayHave(value.getKey(), values.meant(value.getKey(), value.getValue())));
    }

    private boolean joinsRun(String nodeFile) {
        return run.isAll()
                || run.role() != null
                        && entries(nodeFile).get("role") instanceof Scalar role
                        && role.text().equals(run.name());
    }

    private Entries<? extends Written> entries(String path) {
        ReadFile read = files.file(path);
        return Contents.entriesOrNone(read == null ? null : read.root());
    }

    /** Warns if the file can only be matched with a value that is almost one of the run's. */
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
                    readers.unread(path, layer, matches).ifPresent(warnings::add);
                }
                return;
            }
            first = first == null ? miss : first;
        }
        if (first != null) {
            warnings.add(first);
        }
    }

    private @Nullable Problem miss(String path, String layer, Match match) {
        Problem miss = null;
        for (Map.Entry<String, String> value : match.values().entrySet()) {
            String placeholder = value.getKey();
            String written = value.getValue();
            String meant = placeholder.equals("module") ? module(layer, written) : values.meant(placeholder, written);
            if (!values.mayHave(placeholder, meant)) {
                return null;
            } else if (miss == null && !meant.equals(written)) {
                miss = wrongValue(path, placeholder, written, meant);
            }
        }
        return miss;
    }

    /** The module that a file for the module {@code written} is meant for. Its keys show that. */
    private String module(String layer, String written) {
        if (values.has("module", written) || data.modules().has(written)) {
            return written;
        }
        OwnFile file = data.layers().own(layer);
        List<String> keys = file == null ? List.of() : file.layer().data().keys();
        return keys.contains(written)
                ? values.meant("module", written)
                : keys.stream()
                        .filter(key -> values.has("module", key))
                        .findFirst()
                        .orElse(values.meant("module", written));
    }
}
