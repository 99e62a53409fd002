package dev.suil.internal.validate.mistakes;

import dev.suil.data.Origin;
import dev.suil.internal.resolve.OwnFile;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.support.problem.NameTypos;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.validate.mistakes.MeantLayers.Match;
import dev.suil.internal.workspace.LayerPattern;
import dev.suil.internal.workspace.OsRelease;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Decides whether any node reads a layer, and whether a node of the run would but for a typo in its path. */
final class LayerReaders {

    private final WorkspaceData data;
    private final RunValues values;
    private final boolean everything;

    private final Map<String, Set<String>> known = new HashMap<>();

    private final Map<String, Map<String, List<String>>> labelled = new TreeMap<>();

    /** @param everything whether the run has all nodes, and the layers that concern none of them count too */
    LayerReaders(WorkspaceData data, RunValues values, boolean everything) {
        this.data = data;
        this.values = values;
        this.everything = everything;
    }

    /**
     * The warning for the file {@code path}, if no node reads it.
     *
     * @param layer its path as the patterns spell it
     */
    Optional<Problem> unread(String path, String layer, List<Match> matches) {
        if (matches.stream().anyMatch(match -> data.common().hierarchy().isOwnFile(match.pattern()))) {
            return Optional.empty();
        }
        matches.forEach(match -> noteLabels(path, match));
        // Labels come last, because only the files of all nodes tell which are in use.
        if (matches.stream()
                .anyMatch(match -> misfits(match.pattern(), layer).isEmpty()
                        || match.values().entrySet().stream()
                                .allMatch(one -> LayerPattern.label(one.getKey()) == null
                                        && exists(one.getKey(), one.getValue(), layer)))) {
            return Optional.empty();
        }
        Optional<String> meant = data.common().hierarchy().patterns().stream()
                .flatMap(pattern -> meant(pattern, layer))
                .findFirst();
        if (meant.isEmpty() && !(everything && YamlFiles.isYaml(path))) {
            return Optional.empty();
        }
        List<Problem> reasons = matches.stream()
                .flatMap(match -> match.values().entrySet().stream()
                        // suil does not know every system, so an unknown one counts only as a typo.
                        .filter(one -> meant.isPresent() || !LayerPattern.OS.contains(one.getKey()))
                        .filter(one -> !exists(one.getKey(), one.getValue(), layer))
                        .limit(1)
                        .map(one -> unknown(path, one.getKey(), one.getValue())))
                .toList();
        if (reasons.size() < matches.size()) {
            return Optional.empty();
        }
        Problem warning =
                reasons.isEmpty() ? IgnoredFiles.unmatched(path, data.common().hierarchy()) : reasons.get(0);
        return Optional.of(meant.map(name -> warning.withHint(Messages.text("Suggest.didYouMean", name)))
                .orElse(warning));
    }

    private Problem unknown(String path, String placeholder, String value) {
        String label = LayerPattern.label(placeholder);
        String what = label == null
                ? Messages.text("LayerReaders.unknownValue", placeholder, value)
                : Messages.text("LayerReaders.unknownLabel", label, value);
        return Problem.of(
                        ProblemCode.WORKSPACE_UNUSED_FILE,
                        Origin.file(path),
                        Messages.text("LayerReaders.nothingReadsFile", what))
                .withHint(Suggest.hint(value, known(placeholder)));
    }

    /** The names that would turn {@code layer} into one that the run looks for and does not find. */
    private Stream<String> meant(LayerPattern pattern, String layer) {
        List<String> written = segments(layer);
        List<String> parts = segments("data/" + pattern.text());
        List<Integer> misfits = written.size() == parts.size() ? misfits(pattern, layer) : List.of();
        if (misfits.size() != 1) {
            return Stream.empty();
        }
        int at = misfits.get(0);
        return values.names(parts.get(at)).stream()
                .filter(name -> NameTypos.mayMean(written.get(at), name))
                .filter(name -> {
                    List<String> corrected = new ArrayList<>(written);
                    corrected.set(at, name);
                    return data.layers().files().layer(String.join("/", corrected) + YamlFiles.YAML) == null;
                })
                .sorted();
    }

    /** The positions of the names in {@code layer} that no node of the run has there. */
    private List<Integer> misfits(LayerPattern pattern, String layer) {
        List<String> written = segments(layer);
        List<String> parts = segments("data/" + pattern.text());
        List<Integer> misfits = new ArrayList<>();
        for (int i = 1; i < parts.size(); i++) {
            boolean release = parts.get(i).equals("{release}") && values.mayHave("release", written.get(i));
            if (!release && !values.names(parts.get(i)).contains(written.get(i))) {
                misfits.add(i);
            }
        }
        return misfits;
    }

    static List<String> segments(String layer) {
        return List.of(stem(layer).split("/", -1));
    }

    static String stem(String name) {
        String yaml = YamlFiles.asYaml(name);
        return yaml.endsWith(YamlFiles.YAML) ? yaml.substring(0, yaml.length() - YamlFiles.YAML.length()) : yaml;
    }

    /** Whether a node of the workspace can have this value. */
    private boolean exists(String placeholder, String value, String layer) {
        return values.has(placeholder, value)
                || switch (placeholder) {
                    case "family", "distribution" -> OsRelease.family(value).isPresent();
                    case "module" -> data.modules().has(value) || (!everything && hasKey(layer, value));
                    default ->
                        LayerPattern.OS.contains(placeholder)
                                || known(placeholder).contains(value);
                };
    }

    /** A node outside the run may list a module that has only this data. */
    private boolean hasKey(String layer, String key) {
        OwnFile file = data.layers().own(layer);
        return file != null
                && file.layer().data().has(key)
                && (values.near("module", key).isEmpty() || data.otherReaders().isModule(key));
    }

    private Set<String> known(String placeholder) {
        return known.computeIfAbsent(placeholder, key -> {
            Set<String> all = new TreeSet<>(values.possible(key));
            String label = LayerPattern.label(key);
            all.addAll(
                    switch (key) {
                        case "node" -> data.nodeNames();
                        case "role" -> data.roles();
                        case "module" -> data.modules().names();
                        default -> label == null || everything ? List.<String>of() : data.labelValues(label);
                    });
            return all;
        });
    }

    private void noteLabels(String path, Match match) {
        match.values().forEach((placeholder, value) -> {
            String label = LayerPattern.label(placeholder);
            if (label != null) {
                labelled.computeIfAbsent(label, key -> new TreeMap<>())
                        .computeIfAbsent(value, key -> new ArrayList<>())
                        .add(path);
            }
        });
    }

    /** For each label, the values that have layers, with the layers that {@link #unread} has seen. */
    Map<String, Map<String, List<String>>> labelled() {
        return labelled;
    }
}
