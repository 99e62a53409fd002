package dev.suil.internal.support.problem;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects a run's problems and merges duplicates. An invalid line is reported once, with the alphabetically first node
 * and a count of the other nodes.
 */
public final class ProblemCollector {

    private final Map<Key, Duplicates> problems = new LinkedHashMap<>();

    /**
     * The properties that equal problems share.
     *
     * @param node null if all nodes with the problem share its cause. A node without a phase has its own cause
     */
    private record Key(
            ProblemCode code,
            @Nullable Origin place,
            String message,
            @Nullable String node) {

        static Key of(Problem problem) {
            boolean ofNode = problem.code() == ProblemCode.PHASE_NONE;
            return new Key(problem.code(), problem.place(), problem.message(), ofNode ? problem.node() : null);
        }
    }

    /** The same problem on several nodes. */
    private static final class Duplicates {
        private final Set<String> nodes = new HashSet<>();
        private Problem first;
        private int others;

        Duplicates(Problem first) {
            this.first = first;
        }

        void add(Problem problem) {
            String node = problem.node();
            String before = first.node();
            if (before != null && (node == null || node.compareTo(before) < 0)) {
                first = problem;
            }
            if (node != null) {
                nodes.add(node);
            }
            others = Math.max(problem.others(), others);
        }

        /** Returns the merged problem. A problem without a node concerns all nodes. */
        Problem problem() {
            return first.node() == null ? first : first.withNodes(first.node(), Math.max(nodes.size() - 1, others));
        }
    }

    public void addAll(List<Problem> more) {
        more.forEach(problem -> problems.computeIfAbsent(Key.of(problem), key -> new Duplicates(problem))
                .add(problem));
    }

    /** All problems, in the order in which they were added. */
    public List<Problem> list() {
        List<Problem> all = problems.values().stream().map(Duplicates::problem).toList();
        List<Problem> badTags = all.stream()
                .filter(problem -> problem.code() == ProblemCode.YAML_UNKNOWN_TAG)
                .toList();
        return all.stream()
                .filter(problem -> badTags.stream().noneMatch(tag -> explains(tag, problem)))
                .toList();
    }

    /** Whether {@code problem} is only a result of the unknown {@code tag}, which would change how the value merges. */
    private static boolean explains(Problem tag, Problem problem) {
        Origin place = problem.place();
        KeyPath path = problem.path();
        return (problem.code() == ProblemCode.MERGE_TYPE_MISMATCH || problem.code() == ProblemCode.MODULE_CONFIG)
                && place != null
                && path != null
                && tag.place() != null
                && tag.path() != null
                && tag.place().file().equals(place.file())
                && tag.path().isPrefixOf(path);
    }
}
