package dev.suil.internal.validate.mistakes;

import dev.suil.OsFacts;
import dev.suil.internal.resolve.LoadedNode;
import dev.suil.internal.support.data.LabelMap;
import dev.suil.internal.support.problem.NameTypos;
import dev.suil.internal.workspace.LayerPattern;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.internal.workspace.OsRelease;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The values that the nodes of a run give to the placeholders of layer paths. */
final class RunValues {

    /** Debian's names for architectures, and the names that {@code uname -m} prints. */
    private static final Map<String, String> ARCHITECTURES = Map.of("amd64", "x86_64", "arm64", "aarch64");

    private static final int MOST_NAMES = 100_000;

    private final Map<String, Set<String>> names = new HashMap<>();

    /** For each placeholder, its values by their lower case. */
    private final Map<String, Map<String, String>> lower = new HashMap<>();

    private final Map<String, Set<String>> exact = new HashMap<>();
    private final Set<OsFacts> systems = new HashSet<>();
    /** The name of each module, by the name of its code. */
    private final Map<String, String> modules = new TreeMap<>();

    private final boolean anyOs;

    /** @param anyOs whether files for every OS concern the run. They also do if a node's OS is unknown */
    RunValues(Collection<LoadedNode> nodes, Collection<LayerPattern> patterns, boolean anyOs) {
        List<String> labels = patterns.stream()
                .flatMap(pattern -> pattern.placeholders().stream())
                .filter(placeholder -> LayerPattern.label(placeholder) != null)
                .distinct()
                .toList();
        boolean unknown = false;
        List<NodeModule> last = List.of();
        for (LoadedNode node : nodes) {
            add("node", node.name());
            add("role", node.role());
            for (String label : labels) {
                LabelMap.values(node.labels(), String.valueOf(LayerPattern.label(label)))
                        .forEach(value -> add(label, value));
            }
            if (!last.equals(node.modules())) {
                last = node.modules();
                last.forEach(module -> modules.put(module.code(), module.name()));
            }
            OsFacts os = node.os();
            unknown |= os == null;
            if (os != null && systems.add(os)) {
                os.asMap().forEach(this::add);
                add("major", os.major());
                add("release", os.major());
            }
        }
        modules.values().forEach(name -> add("module", name));
        this.anyOs = anyOs || unknown;
    }

    private void add(String placeholder, String value) {
        if (exact.computeIfAbsent(placeholder, key -> new HashSet<>()).add(value)) {
            lower.computeIfAbsent(placeholder, key -> new HashMap<>()).put(lower(value), value);
        }
    }

    static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }

    Map<String, String> modules() {
        return modules;
    }

    Set<OsFacts> systems() {
        return systems;
    }

    boolean has(String placeholder, String value) {
        return exact.getOrDefault(placeholder, Set.of()).contains(value);
    }

    /** Whether a node has the value, or may have it once its OS is known. */
    boolean mayHave(String placeholder, String value) {
        return has(placeholder, value) || anyOs && LayerPattern.OS.contains(placeholder);
    }

    /** The values that nodes have, and the families that they may have once their OS is known. */
    Set<String> possible(String placeholder) {
        Set<String> all = new HashSet<>(exact.getOrDefault(placeholder, Set.of()));
        if (anyOs && placeholder.equals("family")) {
            all.addAll(OsRelease.knownFamilies());
        }
        return all;
    }

    /** What one name of a pattern, such as {@code dc-{label.dc}}, may stand for in this run. */
    Set<String> names(String part) {
        int open = part.indexOf('{');
        int close = part.indexOf('}');
        if (open < 0) {
            return Set.of(part);
        }
        Set<String> all = names.get(part);
        if (all == null) {
            Set<String> ends = names(part.substring(close + 1));
            all = possible(part.substring(open + 1, close)).stream()
                    .flatMap(value -> ends.stream().map(end -> part.substring(0, open) + value + end))
                    .limit(MOST_NAMES)
                    .collect(Collectors.toSet());
            names.put(part, all);
        }
        return all;
    }

    /** A value of the run that {@code written} is one slip from. */
    Optional<String> near(String placeholder, String written) {
        return exact.getOrDefault(placeholder, Set.of()).stream()
                .filter(value -> NameTypos.isSlip(written, value))
                .min(Comparator.naturalOrder());
    }

    /** Whether any placeholder has this value, in any case. */
    boolean mentions(String word) {
        return lower.values().stream().anyMatch(values -> values.containsKey(lower(word)));
    }

    /** The value that {@code written} was probably meant to be; itself if nothing is wrong with it. */
    String meant(String placeholder, String written) {
        if (has(placeholder, written)) {
            return written;
        }
        String known = lower.getOrDefault(placeholder, Map.of()).get(lower(written));
        return known != null
                ? known
                : switch (placeholder) {
                    case "family" -> OsRelease.family(written).orElse(lower(written));
                    case "distribution", "codename" -> lower(written);
                    case "arch" -> ARCHITECTURES.getOrDefault(lower(written), lower(written));
                    case "release" -> release(written).orElse(written);
                    default -> written;
                };
    }

    /** The release of a system with the codename {@code written}, or with that point release of Debian. */
    private Optional<String> release(String written) {
        return systems.stream()
                .filter(os -> written.equalsIgnoreCase(os.codename())
                        || "debian".equals(os.distribution()) && written.startsWith(os.release() + "."))
                .map(OsFacts::release)
                .findFirst();
    }
}
