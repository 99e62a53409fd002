package dev.suil.internal.resolve;

import dev.suil.explain.LayerLookup;
import dev.suil.internal.resolve.explain.Explainer.ExplainedLayer;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.workspace.DataFiles;
import dev.suil.internal.workspace.LayerPattern;
import dev.suil.internal.workspace.OsRelease;
import dev.suil.internal.workspace.WorkspaceFiles;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the files that a node would read if one name in their path were spelt correctly, and that no node reads. */
final class UnreadFiles {

    private final WorkspaceData data;
    private final WorkspaceFiles files;

    UnreadFiles(WorkspaceData data) {
        this.data = data;
        this.files = data.layers().files();
    }

    /** The files that were meant for the missing layers among {@code layers}. */
    List<String> of(List<ExplainedLayer> layers) {
        List<String> found = new ArrayList<>();
        for (ExplainedLayer layer : layers) {
            String pattern = layer.lookup().pattern();
            if (pattern != null && layer.lookup().state() == LayerLookup.State.ABSENT) {
                List<String> names = List.of(layer.lookup().file().split("/", -1));
                List<String> parts = List.of(("data/" + pattern).split("/", -1));
                for (int i = 1; i < names.size() && names.size() == parts.size(); i++) {
                    found.addAll(misspelt(names, i, stem(parts.get(i))));
                }
            }
        }
        return found;
    }

    /** @param part what the pattern has at {@code index} */
    private List<String> misspelt(List<String> names, int index, String part) {
        String folder = String.join("/", names.subList(0, index));
        String rest = index + 1 == names.size() ? "" : "/" + String.join("/", names.subList(index + 1, names.size()));
        String meant = stem(names.get(index));
        return files.names(folder).stream()
                .filter(name -> !stem(name).equals(meant) && (!rest.isEmpty() || YamlFiles.isYaml(name)))
                .filter(name -> !part.equals("{node}") || Collections.binarySearch(data.nodeNames(), stem(name)) < 0)
                .filter(name -> isMisspelt(stem(name), meant) && isUnknown(part, stem(name)))
                .map(name -> files.stored(folder + "/" + name + rest))
                .filter(path -> files.isFile(path) && (part.contains("{") || !isRead(path)))
                .toList();
    }

    /** Names that only differ in their numbers belong to different things. */
    static boolean isMisspelt(String written, String meant) {
        return Suggest.nearest(written, List.of(meant)).isPresent()
                && !written.replaceAll("\\d", "").equals(meant.replaceAll("\\d", ""));
    }

    private boolean isUnknown(String part, String value) {
        String label = part.matches("\\{[^{}]*}") ? LayerPattern.label(part.substring(1, part.length() - 1)) : null;
        return switch (part) {
            case "{node}" -> true;
            case "{role}" -> !data.roles().contains(value);
            case "{module}" -> !data.modules().has(value);
            case "{family}" -> OsRelease.family(value).isEmpty();
            default -> label == null ? !part.contains("{") : !anyHas(label, value);
        };
    }

    private boolean anyHas(String label, String value) {
        return Stream.concat(
                        data.roles().stream().map(data::roleFile),
                        data.nodeNames().stream().map(data::nodeFile))
                .flatMap(path -> Stream.ofNullable(data.layers().own(path)))
                .flatMap(file -> Optional.ofNullable(file.labels().get(label)).stream())
                .anyMatch(one ->
                        one.values().stream().anyMatch(word -> word.text().equals(value)));
    }

    private boolean isRead(String path) {
        String below = YamlFiles.asYaml(path).substring("data/".length());
        return data.common().hierarchy().patterns().stream()
                .anyMatch(pattern -> DataFiles.regex(pattern).matcher(below).matches());
    }

    static String stem(String name) {
        return YamlFiles.asYaml(name).replaceFirst("\\.yaml$", "");
    }
}
