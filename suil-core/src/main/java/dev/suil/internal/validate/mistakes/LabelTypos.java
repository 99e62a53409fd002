package dev.suil.internal.validate.mistakes;

import dev.suil.Node;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.resolve.OwnFile;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.resolve.phase.Phases;
import dev.suil.internal.support.data.Glob;
import dev.suil.internal.support.data.LabelMap;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.data.Truth;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.support.problem.NameTypos;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.DataReads;
import dev.suil.internal.template.reads.PathUse;
import dev.suil.internal.workspace.Labels;
import dev.suil.internal.workspace.LayerPattern;
import dev.suil.internal.workspace.Names;
import dev.suil.internal.workspace.phase.PhaseCondition;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the nodes that a layer, a phase, a lookup or a condition misses because of a typo in a label. Either side may
 * have the typo, so a mistake names both. A label that resembles nothing is only information.
 */
final class LabelTypos {

    private static final String LABELS = "labels";

    private final WorkspaceData data;

    /** By the name of the label. */
    private final Lazy<Map<String, List<Given>>> given;

    private final Map<String, Map<String, List<Given>>> byValue = new HashMap<>();
    private final Map<String, Boolean> exists = new HashMap<>();

    /**
     * One value of a node's label.
     *
     * @param labels all labels of the node
     * @param files its role's file and its own, lowest first
     */
    private record Given(
            String node,
            String role,
            String name,
            Scalar value,
            Map<String, Labels.Label> labels,
            List<OwnFile> files) {

        boolean has(String label, String text) {
            Labels.Label other = labels.get(label);
            return other != null
                    && other.values().stream().anyMatch(one -> one.text().equals(text));
        }

        /** The position of the highest file that has the label; negative for none. */
        int height(String label) {
            return files.stream()
                    .map(file -> file.labels().containsKey(label))
                    .toList()
                    .lastIndexOf(true);
        }
    }

    /** @param values those that it asks for; empty for any */
    private record Use(String name, Collection<?> values, Origin place) {}

    LabelTypos(WorkspaceData data, Collection<String> nodes) {
        this.data = data;
        this.given = new Lazy<>(() -> read(nodes));
    }

    private Map<String, List<Given>> read(Collection<String> nodes) {
        Map<String, List<Given>> all = new TreeMap<>();
        for (String node : nodes) {
            OwnFile own = Names.isNode(node) ? data.layers().own(data.nodeFile(node)) : null;
            Scalar role = own == null ? null : own.role();
            if (own != null && role != null && Names.isName(role.text())) {
                List<OwnFile> files = Stream.concat(
                                Stream.ofNullable(data.layers().own(data.roleFile(role.text()))), own.parts())
                        .toList();
                Map<String, Labels.Label> labels =
                        files.stream().map(OwnFile::labels).reduce(Labels::join).orElseThrow();
                labels.forEach((name, label) -> label.values()
                        .forEach(value -> all.computeIfAbsent(name, key -> new ArrayList<>())
                                .add(new Given(node, role.text(), name, value, labels, files))));
            }
        }
        return all;
    }

    /** @param layers the paths of the layers, by label and value */
    List<Mistake> valuesInLayers(Map<String, Map<String, List<String>>> layers, MeantLayers files) {
        List<Mistake> found = new ArrayList<>();
        layers.forEach((label, paths) -> {
            Set<String> series =
                    paths.keySet().stream().map(NameTypos::withoutNumbers).collect(Collectors.toSet());
            paths.forEach((meant, missed) -> byValue(label)
                    .forEach((value, all) -> all.stream()
                            .limit(NameTypos.isSlip(value, meant) ? all.size() : 0)
                            .filter(one -> !one.has(label, meant) && !series.contains(NameTypos.withoutNumbers(value)))
                            .findFirst()
                            .filter(one -> !data.otherReaders().used().selects(label, value))
                            .ifPresent(one -> missed.forEach(file -> found.add(missed(file, one, meant, files))))));
        });
        return found;
    }

    private static Mistake missed(String file, Given one, String meant, MeantLayers files) {
        String value = one.value().text();
        Problem problem = Problem.of(
                        ProblemCode.WORKSPACE_UNUSED_FILE,
                        Origin.file(file),
                        Messages.text("LabelTypos.missed", one.node(), one.name(), value, meant))
                .withOther(one.value().origin())
                .withHint(Messages.text("LabelTypos.otherValueHint"));
        return Mistake.of(problem, true, value, meant).changing(files.changes(file));
    }

    List<Mistake> namesInLayers(Map<String, Map<String, List<String>>> layers, MeantLayers files) {
        List<Mistake> found = new ArrayList<>();
        inHierarchy().forEach((label, place) -> {
            Map<String, List<String>> paths = layers.getOrDefault(label, Map.of());
            Use use = new Use(label, paths.keySet(), place);
            Set<String> seen = new HashSet<>();
            for (Given one : paths.isEmpty()
                    ? List.<Given>of()
                    : misnamed(use, List.of()).toList()) {
                String message = Messages.text("LabelTypos.misnamed", one.node(), one.name(), label);
                paths.getOrDefault(one.value().text(), List.of()).stream()
                        .filter(path -> seen.add(path + one.name()))
                        .forEach(path -> found.add(explained(
                                        Problem.of(ProblemCode.WORKSPACE_UNUSED_FILE, Origin.file(path), message),
                                        use,
                                        one)
                                .changing(files.changes(path))));
            }
        });
        return found;
    }

    List<Mistake> inPhases() {
        return unmatched(ofPhases().toList(), one -> true);
    }

    /** A lookup also asks for the environment of its {@code node}. */
    List<Mistake> in(LookupMarker lookup, Node node) {
        List<Use> uses = new ArrayList<>();
        lookup.labels().forEach((label, value) -> uses.add(new Use(label, List.of(value), lookup.origin())));
        Scalar environment = data.common().environmentLabel();
        if (environment != null && lookup.self() != LookupMarker.Self.ONLY) {
            uses.add(new Use(
                    environment.text(), LabelMap.values(node.labels(), environment.text()), environment.origin()));
        }
        return unmatched(
                uses,
                one -> (lookup.role() == null || one.role().equals(lookup.role()))
                        && Glob.of(lookup.nodes()).matches(one.node()));
    }

    /** @param nodes tells by its name whether a node has the module that reads {@code paths} */
    List<Mistake> in(List<PathUse> paths, Predicate<String> nodes) {
        return unmatched(uses(paths).toList(), one -> nodes.test(one.node()));
    }

    private List<Mistake> unmatched(List<Use> uses, Predicate<Given> concerned) {
        List<Mistake> found = new ArrayList<>();
        for (Use use : uses) {
            Set<String> seen = new HashSet<>();
            misnamed(use, uses)
                    .filter(one -> concerned.test(one) && seen.add(one.name()))
                    .forEach(one -> {
                        String message = Messages.text("LabelTypos.unmatched", use.name(), one.node(), one.name());
                        found.add(explained(
                                Problem.of(ProblemCode.WORKSPACE_UNUSED_KEY, use.place(), message), use, one));
                    });
            for (Object wanted : use.values()) {
                byValue(use.name())
                        .forEach((value, all) -> all.stream()
                                .limit(NameTypos.isSlip(value, wanted.toString()) ? all.size() : 0)
                                .filter(one -> concerned.test(one) && !one.has(use.name(), wanted.toString()))
                                .findFirst()
                                .filter(one ->
                                        !isRead(use.name(), value, uses) || !exists(use.name(), wanted.toString()))
                                .filter(one -> !use.values().contains(value))
                                .ifPresent(one -> found.add(otherValue(use, one, wanted.toString()))));
            }
        }
        return found;
    }

    private static Mistake otherValue(Use use, Given one, String wanted) {
        String value = one.value().text();
        Problem problem = Problem.of(
                        ProblemCode.WORKSPACE_UNUSED_KEY,
                        use.place(),
                        Messages.text("LabelTypos.otherValue", use.name(), wanted, one.node(), value))
                .withPath(KeyPath.of(LABELS, use.name()))
                .withOther(one.value().origin())
                .withHint(Messages.text("LabelTypos.otherValueHint"));
        return Mistake.of(problem, true, value, wanted);
    }

    private Map<String, List<Given>> byValue(String label) {
        return byValue.computeIfAbsent(
                label,
                any -> given.get().getOrDefault(label, List.of()).stream()
                        .collect(Collectors.groupingBy(one -> one.value().text(), TreeMap::new, Collectors.toList())));
    }

    /** Whether a layer, a phase, a lookup or one of the uses {@code beside} asks for this value. */
    private boolean isRead(String label, String value, List<Use> beside) {
        return hasLayer(label, value)
                || Stream.concat(ofPhases(), beside.stream())
                        .anyMatch(
                                use -> use.name().equals(label) && use.values().contains(value))
                || data.otherReaders().used().selects(label, value);
    }

    private boolean exists(String label, String value) {
        return hasLayer(label, value) || data.labelValues(label).contains(value);
    }

    boolean hasLayer(String label, String value) {
        String placeholder = "label." + label;
        return Names.isName(value)
                && data.common().hierarchy().patterns().stream()
                        .filter(pattern -> pattern.hasOnly(placeholder))
                        .anyMatch(pattern -> data.layers().files().isLayer("data/" + pattern.path(name -> value)));
    }

    private static Mistake explained(Problem problem, Use use, Given one) {
        return Mistake.of(
                problem.withPath(KeyPath.of(LABELS, one.name()))
                        .withOther(one.value().origin())
                        .withHint(Messages.text("LabelTypos.misnamedHint", use.name(), one.name(), use.place())),
                true,
                one.name());
    }

    /** The labels that {@code use} would find if they had its name. The right value lets the names differ more. */
    private Stream<Given> misnamed(Use use, List<Use> beside) {
        String wanted = use.name();
        return given.get().entrySet().stream()
                .filter(label -> isNear(label.getKey(), wanted))
                .flatMap(label -> {
                    String name = label.getKey();
                    boolean slip = isSlip(name, wanted);
                    boolean used = inHierarchy().containsKey(name)
                            || Stream.concat(ofPhases(), beside.stream())
                                    .anyMatch(other -> other.name().equals(name));
                    return label.getValue().stream()
                            .filter(one -> one.height(wanted) < (slip ? one.height(name) : 0)
                                    && !one.has(wanted, one.value().text()))
                            .filter(one -> use.values().contains(one.value().text())
                                    ? slip || Truth.ofWord(one.value().text()) == null
                                    : slip && (use.values().isEmpty() || one.height(wanted) >= 0 || !exists(wanted)))
                            .filter(one -> !used || !exists(wanted));
                });
    }

    private boolean exists(String label) {
        return given.get().containsKey(label)
                || exists.computeIfAbsent(label, name -> !data.labelValues(name).isEmpty());
    }

    private static boolean isNear(String name, String wanted) {
        return !NameTypos.withoutNumbers(name).equals(NameTypos.withoutNumbers(wanted))
                && (NameTypos.mayMean(name, wanted) || Suggest.rank(name, wanted) >= 0);
    }

    /** Short names that differ in a letter are two words, such as {@code site} and {@code size}. */
    private static boolean isSlip(String name, String wanted) {
        return Arrays.equals(letters(name), letters(wanted))
                || (NameTypos.isSlip(name, wanted)
                        && name.charAt(0) == wanted.charAt(0)
                        && (name.length() != wanted.length() || name.length() > 5));
    }

    private static int[] letters(String name) {
        return RunValues.lower(name)
                .chars()
                .filter(Character::isLetterOrDigit)
                .sorted()
                .toArray();
    }

    /** The labels that select layers, each with the place of its first pattern. */
    Map<String, Origin> inHierarchy() {
        Map<String, Origin> labels = new LinkedHashMap<>();
        for (LayerPattern pattern : data.common().hierarchy().patterns()) {
            pattern.placeholders().stream()
                    .flatMap(placeholder -> Stream.ofNullable(LayerPattern.label(placeholder)))
                    .forEach(label -> labels.putIfAbsent(label, pattern.origin()));
        }
        return labels;
    }

    private Stream<Use> ofPhases() {
        return Phases.conditions(data.common().phases())
                .flatMap(PhaseCondition::leaves)
                .flatMap(LabelTypos::uses);
    }

    private static Stream<Use> uses(PhaseCondition condition) {
        if (condition instanceof PhaseCondition.Label label) {
            return Stream.of(new Use(label.name(), label.any(), label.place()));
        }
        return condition instanceof PhaseCondition.Holds holds
                ? uses(DataReads.of(holds.expression()))
                : Stream.empty();
    }

    private static Stream<Use> uses(List<PathUse> paths) {
        return paths.stream()
                .flatMap(path ->
                        path
                                .label()
                                .map(name -> new Use(
                                        name, path.literals(), path.place().apply(name)))
                                .stream());
    }
}
