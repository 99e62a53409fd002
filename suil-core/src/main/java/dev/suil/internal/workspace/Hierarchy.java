package dev.suil.internal.workspace;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The order of the layers, lowest first.
 *
 * @param patterns all patterns
 * @param nodes the pattern for node files
 * @param roles the pattern for role files
 */
public record Hierarchy(List<LayerPattern> patterns, LayerPattern nodes, LayerPattern roles) {

    /** The hierarchy that is used if common.yaml has none. */
    public static final List<String> DEFAULT =
            List.of("os/{family}/{release}.yaml", "modules/{module}.yaml", "roles/{role}.yaml", "nodes/{node}.yaml");

    public Hierarchy {
        patterns = List.copyOf(patterns);
    }

    /** The workspace folder that contains all node files. */
    public String nodesFolder() {
        String text = "data/" + nodes.text();
        return text.substring(0, text.lastIndexOf('/', text.indexOf('{')));
    }

    /** Whether {@code pattern} is the node file pattern or the role file pattern. */
    public boolean isOwnFile(LayerPattern pattern) {
        return pattern.text().equals(nodes.text()) || pattern.text().equals(roles.text());
    }

    private static final KeyPath PATH = KeyPath.of("hierarchy");

    /** The default hierarchy. */
    public static Hierarchy standard(String commonFile) {
        Origin origin = Origin.file(commonFile);
        return read(DEFAULT.stream().map(text -> Scalar.text(text, origin)).toList(), origin, new Problems())
                .orElseThrow();
    }

    /**
     * Reads patterns. Reports problems and returns empty unless all are valid and there is exactly one each for nodes
     * and roles.
     */
    public static Optional<Hierarchy> read(List<Scalar> texts, Origin whole, Problems problems) {
        List<LayerPattern> patterns = new ArrayList<>();
        boolean refused = false;
        for (Scalar text : texts) {
            try {
                patterns.add(LayerPattern.parse(text.text(), text.origin()));
            } catch (LayerPattern.BadPattern e) {
                refused = true;
                String message = e.getMessage() == null ? Messages.text("Hierarchy.invalidPattern") : e.getMessage();
                problems.add(Problem.of(ProblemCode.WORKSPACE_HIERARCHY, text.origin(), message)
                        .withPath(PATH)
                        .withHint(text.text().contains("%{") ? percentHint() : hint(e)));
            }
        }
        Optional<LayerPattern> nodes = only("node", "nodes/{node}.yaml", patterns, whole, problems);
        Optional<LayerPattern> roles = only("role", "roles/{role}.yaml", patterns, whole, problems);
        return refused || nodes.isEmpty() || roles.isEmpty()
                ? Optional.empty()
                : Optional.of(new Hierarchy(patterns, nodes.get(), roles.get()));
    }

    /** What a hierarchy keeps from Hiera: the percent sign before a placeholder, and the highest layer in the first place. */
    public List<Mistake> mistakes() {
        List<Mistake> found = new ArrayList<>();
        List<String> texts = patterns.stream().map(LayerPattern::text).toList();
        for (LayerPattern pattern : patterns) {
            if (pattern.text().contains("%{")) {
                found.add(mistake(pattern, Messages.text("Hierarchy.percent"), percentHint()));
            }
        }
        if (texts.indexOf(nodes.text()) < texts.indexOf(roles.text())) {
            found.add(mistake(nodes, Messages.text("Hierarchy.reversed"), Messages.text("Hierarchy.reversedHint")));
        }
        return found;
    }

    private static Mistake mistake(LayerPattern pattern, String message, String hint) {
        Problem problem = Problem.of(ProblemCode.WORKSPACE_HIERARCHY, pattern.origin(), message);
        return Mistake.of(problem.withPath(PATH).withHint(hint), true, "hierarchy", pattern.text());
    }

    private static String percentHint() {
        return Messages.text("Hierarchy.removePercent", String.join("}, {", LayerPattern.known()));
    }

    private static String hint(LayerPattern.BadPattern bad) {
        return Optional.ofNullable(bad.unknown())
                .flatMap(name -> Suggest.nearest(name, LayerPattern.known()))
                .map(near -> Messages.text("Hierarchy.didYouMean", near))
                .orElseGet(
                        () -> Messages.text("Hierarchy.knownPlaceholders", String.join("}, {", LayerPattern.known())));
    }

    private static Optional<LayerPattern> only(
            String placeholder, String example, List<LayerPattern> patterns, Origin whole, Problems problems) {
        List<LayerPattern> found = patterns.stream()
                .filter(pattern -> pattern.hasOnly(placeholder))
                .toList();
        if (found.isEmpty()) {
            problems.add(Problem.of(
                            ProblemCode.WORKSPACE_HIERARCHY,
                            whole,
                            Messages.text("Hierarchy.missingPattern", placeholder))
                    .withPath(PATH)
                    .withHint(Messages.text("Hierarchy.missingPatternHint", example)));
            return Optional.empty();
        }
        for (LayerPattern more : found.subList(1, found.size())) {
            problems.add(Problem.of(
                            ProblemCode.WORKSPACE_HIERARCHY,
                            more.origin(),
                            Messages.text("Hierarchy.duplicatePattern", placeholder))
                    .withPath(PATH)
                    .withOther(found.get(0).origin())
                    .withHint(Messages.text("Hierarchy.duplicatePatternHint")));
        }
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }
}
