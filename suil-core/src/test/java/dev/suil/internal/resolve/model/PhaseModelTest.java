package dev.suil.internal.resolve.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.suil.NodeView;
import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.data.Value;
import dev.suil.internal.resolve.model.PhaseGenerator.Rollout;
import dev.suil.internal.resolve.model.PhaseModel.Member;
import dev.suil.internal.resolve.phase.AssignedPhases;
import dev.suil.internal.resolve.phase.Phases;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.workspace.phase.PhaseCommand;
import dev.suil.internal.workspace.phase.PhaseDefinition;
import dev.suil.internal.workspace.phase.PhaseReader;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.jspecify.annotations.Nullable;

/** Compares phases with {@link PhaseModel} and {@link PhaseSyntaxModel}. */
final class PhaseModelTest {

    /** Fewer than the default, because each expression starts a template engine. */
    private static final int TRIES = 200;

    @Provide
    Arbitrary<Rollout> rollouts() {
        return Dice.cases(dice -> new PhaseGenerator(dice).rollout());
    }

    @Provide
    Arbitrary<Tree> damaged() {
        return Dice.cases(dice -> new PhaseGenerator(dice).damagedPhases());
    }

    @Property(tries = TRIES)
    void nodeBelongsToTheFirstPhaseThatSelectsIt(@ForAll("rollouts") Rollout rollout) {
        List<PhaseDefinition> rules = read(rollout.phases());

        assertEquals(
                PhaseModel.names(rollout.phases()),
                rules.stream().map(PhaseDefinition::name).toList());
        assertDeclared(rollout, rules);
        for (Member node : rollout.nodes()) {
            assertEquals(PhaseModel.phaseOf(node, rollout.phases()), phaseOf(node, rules), node.name());
        }
    }

    @Property(tries = TRIES)
    void computedPhasesKeepTheirNodesAndBothOrders(@ForAll("rollouts") Rollout rollout) {
        List<PhaseDefinition> declared = read(rollout.phases());
        AssignedPhases computed =
                new AssignedPhases(rollout.computed(), rollout.assigned(), Bridge.origin(0), List.of());
        Optional<List<String>> order = PhaseModel.joined(PhaseModel.names(rollout.phases()), rollout.computed());
        if (order.isEmpty()) {
            Problem problem = assertThrows(SuilException.class, () -> computed.joined(declared))
                    .problems()
                    .get(0);
            assertEquals(ProblemCode.PHASE_BAD, problem.code());
            assertTrue(
                    problem.message().contains("'first'") && problem.message().contains("'main'"), problem.message());
            return;
        }

        List<PhaseDefinition> rules = computed.joined(declared);

        assertEquals(order.get(), rules.stream().map(PhaseDefinition::name).toList());
        assertDeclared(rollout, rules);
        for (Member node : rollout.nodes()) {
            assertEquals(
                    Optional.ofNullable(rollout.assigned().get(node.name()))
                            .or(() -> PhaseModel.phaseOf(node, rollout.phases())),
                    phaseOf(node, rules),
                    node.name());
        }
    }

    @Property(tries = 2 * TRIES)
    void everyMistakeIsReportedAtItsPlace(@ForAll("damaged") Tree phases) {
        Problems problems = new Problems();

        PhaseReader.read(Bridge.written(phases), problems);

        Bridge.assertProblems(problems.list(), new PhaseSyntaxModel(phases).mistakes);
    }

    @Property(tries = 5)
    void expressionWithAValueOfTheWrongTypeNamesTheNode(@ForAll("rollouts") Rollout rollout) {
        Tree when = Tree.single(Tree.Kind.STRING, "node.name > 4", 2);
        Tree phase = Tree.mapping(Map.of("name", Tree.single(Tree.Kind.STRING, "main", 1), "when", when), 1);
        Member node = rollout.nodes().get(0);
        List<PhaseDefinition> rules = read(Tree.list(List.of(phase), 1));

        List<Problem> problems =
                assertThrows(SuilException.class, () -> phaseOf(node, rules)).problems();

        Bridge.assertProblems(problems, List.of(Mistake.at(when, "phase.bad", "phases")));
        assertEquals(node.name(), problems.get(0).node());
    }

    /** Checks the limits and hooks of the declared phases, and the names that their conditions read. */
    private static void assertDeclared(Rollout rollout, List<PhaseDefinition> rules) {
        for (Tree phase : rollout.phases().items()) {
            PhaseDefinition rule = rules.stream()
                    .filter(one -> one.name().equals(phase.option("name", "")))
                    .findFirst()
                    .orElseThrow();
            assertEquals(
                    phase.option("parallel", "1"),
                    rule.parallel().number() + (rule.parallel().percent() ? "%" : ""));
            assertEquals(phase.option("max_failures", "0"), String.valueOf(rule.maxFailures()));
            assertEquals(PhaseModel.reads(phase.get("when")), Phases.names(rule));
            assertHook(phase.get("before"), rule.before(), rollout.nodes());
            assertHook(phase.get("after"), rule.after(), rollout.nodes());
        }
        Bridge.assertProblems(Phases.check(rules, List.of("web")), PhaseModel.unknown("app", rollout.phases()));
    }

    private static void assertHook(@Nullable Tree expected, @Nullable PhaseCommand hook, List<Member> nodes) {
        assertEquals(expected == null ? null : expected.option("command", ""), hook == null ? null : hook.command());
        if (expected != null && hook != null) {
            for (Member node : nodes) {
                assertEquals(
                        PhaseModel.holds(expected.get("on"), node), hook.on().test(new View(node)), node.name());
            }
        }
    }

    private static Optional<String> phaseOf(Member node, List<PhaseDefinition> rules) {
        return Phases.of(new View(node), rules).map(PhaseDefinition::name);
    }

    private static List<PhaseDefinition> read(Tree phases) {
        Problems problems = new Problems();
        List<PhaseDefinition> rules = PhaseReader.read(Bridge.written(phases), problems);
        assertEquals(List.of(), problems.list());
        return rules;
    }

    private record View(String name, String role, List<String> moduleNames, Member node) implements NodeView {

        View(Member node) {
            this(node.name(), node.role(), node.modules(), node);
        }

        @Override
        public Map<String, String> labels() {
            return Bridge.labels(
                    Objects.requireNonNull(node.labels().get("env")).get(0),
                    Objects.requireNonNull(node.labels().get("groups")));
        }

        @Override
        public Map<String, String> osValues() {
            return Map.of("family", node.family());
        }

        @Override
        public Optional<Value> get(KeyPath path) {
            return Optional.ofNullable(node.at(path.toString())).map(tree -> (Value) Bridge.written(tree));
        }
    }
}
