package dev.suil.internal.validate.mistakes;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.resolve.OwnFile;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.resolve.lookup.FactFiles;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.problem.NameTypos;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.DataFiles;
import dev.suil.internal.workspace.Hierarchy;
import dev.suil.internal.workspace.LayerPattern;
import dev.suil.internal.workspace.Names;
import dev.suil.internal.workspace.NearNames;
import dev.suil.internal.workspace.WorkspaceFiles;
import dev.suil.internal.yaml.ReadFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the path of a file that no node reads is a slip: whether a node of the run would read the file with the
 * right ending, letter case or spelling, or in the right folder.
 */
final class MeantLayers {

    private static final String DATA = "data/";
    private static final String ROLE = "role";

    private final WorkspaceData data;
    private final WorkspaceFiles files;
    private final Hierarchy hierarchy;
    private final RunValues values;
    private final Predicate<String> joins;

    /** By the text of each pattern, because the first comparison of two records takes the JVM a long time. */
    private final Map<String, Pattern> regexes = new HashMap<>();

    /** A pattern, and the value of each of its placeholders in a path. */
    record Match(LayerPattern pattern, Map<String, String> values) {}

    /** @param joins tests whether another node with this role would be part of the run */
    MeantLayers(WorkspaceData data, RunValues values, Predicate<String> joins) {
        this.data = data;
        this.files = data.layers().files();
        this.hierarchy = data.common().hierarchy();
        this.values = values;
        this.joins = joins;
        hierarchy.patterns().forEach(pattern -> regexes.put(pattern.text(), DataFiles.regex(pattern)));
    }

    List<Match> matches(String path) {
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

    /** The layer that the unread file {@code path} is meant to be; empty if its path is no slip. */
    Optional<String> of(String path) {
        int slash = path.lastIndexOf('/') + 1;
        return NearNames.corrected(path.substring(slash))
                .filter(name ->
                        Stream.of(path.substring(0, slash).split("/", 0)).noneMatch(NearNames::isForOldFiles))
                .map(name -> path.substring(0, slash) + name)
                .stream()
                .flatMap(layer -> Stream.of(Stream.of(layer), revalued(layer), respelt(layer), moved(path, layer))
                        .flatMap(Function.identity()))
                .filter(meant -> isRead(meant, path) && NearNames.isMissing(files, meant, path))
                .findFirst();
    }

    /** Whether a node of the run reads {@code layer}, or the file {@code path} would add a node to the run as that layer. */
    private boolean isRead(String layer, String path) {
        return layer.equals(CommonFile.FILE)
                || matches(layer).stream()
                        .anyMatch(match -> match.values().entrySet().stream()
                                        .allMatch(value -> values.has(value.getKey(), value.getValue()))
                                || isOfNodes(match.pattern()) && joinsRun(path));
    }

    boolean isOfNodes(LayerPattern pattern) {
        return pattern.text().equals(hierarchy.nodes().text());
    }

    /** Whether the file has the role of a node that would be part of the run. */
    boolean joinsRun(String nodeFile) {
        return entries(nodeFile).get(ROLE) instanceof Scalar role && joins.test(role.text());
    }

    /** The path with the values that the run has for another letter case, or for another name of the same OS. */
    private Stream<String> revalued(String layer) {
        return matches(layer).stream()
                .flatMap(match -> Stream.ofNullable(match.pattern()
                        .path(name -> value(
                                layer,
                                name,
                                Objects.requireNonNull(match.values().get(name))))))
                .map(DATA::concat);
    }

    /** The value that {@code written} is meant to be in the path {@code layer}. The keys of a file show its module. */
    String value(String layer, String placeholder, String written) {
        if (!placeholder.equals("module")) {
            return values.meant(placeholder, written);
        } else if (values.has(placeholder, written) || data.modules().has(written)) {
            return written;
        }
        OwnFile file = NearNames.isForOldFiles(written) ? null : data.layers().own(layer);
        List<String> keys = file == null ? List.of() : file.layer().data().keys();
        return keys.stream()
                .filter(key -> !keys.contains(written) && values.has(placeholder, key))
                .findFirst()
                .orElse(values.meant(placeholder, written));
    }

    /** The paths that differ from {@code layer} by a slip in one of its names. */
    private Stream<String> respelt(String layer) {
        List<String> written = LayerReaders.segments(layer);
        List<String> paths = new ArrayList<>();
        for (LayerPattern pattern : hierarchy.patterns()) {
            List<String> parts = LayerReaders.segments(DATA + pattern.text());
            for (int i = 1; parts.size() == written.size() && i < parts.size(); i++) {
                for (String name : values.names(parts.get(i))) {
                    if (NameTypos.isSlip(written.get(i), name)) {
                        List<String> corrected = new ArrayList<>(written);
                        corrected.set(i, name);
                        paths.add(String.join("/", corrected) + YamlFiles.YAML);
                    }
                }
            }
        }
        return paths.stream().sorted();
    }

    /** The places for a file that no pattern matches, if it has the name of something in the run, and data for it. */
    private Stream<String> moved(String path, String layer) {
        List<String> names = LayerReaders.segments(layer);
        String last = names.get(names.size() - 1);
        if (!matches(layer).isEmpty() || !YamlFiles.isYaml(path)) {
            return Stream.empty();
        }
        Stream<String> named = hierarchy.patterns().stream()
                .filter(pattern -> pattern.placeholders().stream().anyMatch(name -> values.has(name, last)))
                .flatMap(pattern -> Stream.ofNullable(pattern.path(placeholder -> among(names, placeholder))))
                .filter(any -> entries(path).keys().stream()
                        .anyMatch(key -> values.has("module", key) || Names.RESERVED.contains(key)))
                .map(DATA::concat);
        return Stream.concat(named, Stream.of(data.nodeFile(last)).filter(any -> joinsRun(path)));
    }

    /** The name that is a value of {@code placeholder}. A path may lack a part of the OS, such as the release. */
    private @Nullable String among(List<String> names, String placeholder) {
        return names.stream()
                .filter(name -> values.has(placeholder, name))
                .reduce((first, later) -> later)
                .or(() -> values.possible(placeholder).stream()
                        .filter(value -> LayerPattern.OS.contains(placeholder) && values.has(placeholder, value))
                        .findFirst())
                .orElse(null);
    }

    /** Tests whether the file {@code path} would change a value if it were read. */
    Predicate<KeyPath> changes(String path) {
        return field -> {
            Entries<? extends Written> entries = entries(path);
            if (!(entries.get(ROLE) instanceof Scalar role)) {
                return entries.has("labels") || entries.has("modules") || Contents.has(entries, field);
            }
            // Another node matters only to the lookups that would find a value on it.
            OwnFile ofRole = Names.isName(role.text()) ? data.layers().own(data.roleFile(role.text())) : null;
            String top = field.segments().get(0);
            return Contents.has(entries, field)
                    || top.equals(FactFiles.HOST)
                    || top.equals("deployment")
                    || ofRole != null
                            && (ofRole.layer().data().has(top)
                                    || ofRole.modules().names().containsKey(top));
        };
    }

    private Entries<? extends Written> entries(String path) {
        ReadFile read = files.file(path);
        return Contents.entriesOrNone(read == null ? null : read.root());
    }
}
