package dev.suil.internal.workspace.phase;

import dev.suil.NodeView;
import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.internal.support.data.Glob;
import dev.suil.internal.support.data.LabelMap;
import dev.suil.internal.support.data.Truth;
import dev.suil.internal.template.Expression;
import dev.suil.internal.template.TemplateException;
import dev.suil.internal.template.reads.VariableNames;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The {@code when} of a phase, or the {@code on} of its commands. */
public sealed interface PhaseCondition extends Predicate<NodeView> {

    /** The top-level names that it reads from a node's data. */
    default List<String> names() {
        return List.of();
    }

    /** Checks that the condition uses only {@code known} names. */
    default List<Problem> check(VariableNames known) {
        return List.of();
    }

    /** The conditions in {@code condition} that have no parts. */
    static Stream<PhaseCondition> leaves(PhaseCondition condition) {
        return condition instanceof All all
                ? all.parts().stream().flatMap(PhaseCondition::leaves)
                : Stream.of(condition);
    }

    /** All parts are true. */
    record All(List<PhaseCondition> parts) implements PhaseCondition {
        @Override
        public boolean test(NodeView node) {
            return parts.stream().allMatch(part -> part.test(node));
        }

        @Override
        public List<String> names() {
            return parts.stream().flatMap(part -> part.names().stream()).toList();
        }

        @Override
        public List<Problem> check(VariableNames known) {
            return parts.stream().flatMap(part -> part.check(known).stream()).toList();
        }
    }

    /** The node's role is one of these. */
    record Role(List<String> any, Origin place) implements PhaseCondition {
        @Override
        public boolean test(NodeView node) {
            return any.contains(node.role());
        }
    }

    /** The node's name matches one of these globs. */
    record Name(List<String> any) implements PhaseCondition {
        @Override
        public boolean test(NodeView node) {
            return any.stream().anyMatch(glob -> Glob.of(glob).matches(node.name()));
        }
    }

    /** The node has one of these modules. */
    record Module(List<String> any, Origin place) implements PhaseCondition {
        @Override
        public boolean test(NodeView node) {
            return any.stream().anyMatch(node.moduleNames()::contains);
        }
    }

    /** The node's label is one of these. */
    record Label(String name, List<String> any, Origin place) implements PhaseCondition {
        @Override
        public boolean test(NodeView node) {
            return LabelMap.values(node.labels(), name).stream().anyMatch(any::contains);
        }
    }

    /** An expression about the node's data is true. */
    record Holds(Expression expression) implements PhaseCondition {
        @Override
        public List<String> names() {
            return expression.names();
        }

        @Override
        public List<Problem> check(VariableNames known) {
            return expression.check(known).stream().map(PhaseCondition::bad).toList();
        }

        /** @throws SuilException if a value does not have the type that the expression needs */
        @Override
        public boolean test(NodeView node) {
            try {
                return expression.isTrue(NodeVariables.ofCondition(node, expression.names()));
            } catch (TemplateException e) {
                throw new SuilException(List.of(bad(e.problem()).withNode(node.name())));
            }
        }
    }

    /** A value of the node is one of these strings, or without any, it is true. */
    record Field(Expression path, @Nullable List<String> equal) implements PhaseCondition {
        @Override
        public List<String> names() {
            return path.names();
        }

        @Override
        public List<Problem> check(VariableNames known) {
            return path.check(known).stream().map(PhaseCondition::bad).toList();
        }

        @Override
        public boolean test(NodeView node) {
            return path.path()
                    .flatMap(node::get)
                    .filter(value -> equal == null
                            ? Truth.of(value)
                            : value instanceof Scalar scalar && !scalar.isNull() && equal.contains(scalar.text()))
                    .isPresent();
        }
    }

    /** The node is assigned to {@code phase}, or is not assigned to any phase and {@code others} is true. */
    record Assigned(
            Map<String, String> ofNode,
            String phase,
            @Nullable Predicate<? super NodeView> others) implements PhaseCondition {

        @Override
        public boolean test(NodeView node) {
            String assigned = ofNode.get(node.name());
            return assigned == null ? others != null && others.test(node) : assigned.equals(phase);
        }

        @Override
        public List<String> names() {
            return others instanceof PhaseCondition condition ? condition.names() : List.of();
        }

        @Override
        public List<Problem> check(VariableNames known) {
            return others instanceof PhaseCondition condition ? condition.check(known) : List.of();
        }
    }

    /** Converts an expression problem to a {@code phase.bad} problem. */
    static Problem bad(Problem problem) {
        return Problem.of(ProblemCode.PHASE_BAD, problem.place(), problem.message())
                .withPath(KeyPath.of("phases"))
                .withHint(problem.hint());
    }
}
