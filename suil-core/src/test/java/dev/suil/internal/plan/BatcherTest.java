package dev.suil.internal.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.module.declared.ItemFields;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.write.Batch;
import dev.suil.internal.types.write.Effect;
import dev.suil.resource.Operation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class BatcherTest {

    /** Can be batched with operations of the same kind. */
    private record Load(String kind, List<String> what) implements Batch {

        static Operation of(String kind, List<String> what) {
            return new Load(kind, what).operation();
        }

        @Override
        public Operation operation() {
            return on(Operation.of("load " + String.join(" ", what), "load"));
        }

        @Override
        public Optional<Batch> and(Batch next) {
            return next instanceof Load other && other.kind.equals(kind)
                    ? Optional.of(new Load(
                            kind,
                            Stream.concat(what.stream(), other.what.stream()).toList()))
                    : Optional.empty();
        }
    }

    @Test
    void adjacentOperationsAreBatched() {
        assertThat(join(load("a"), load("b"), load("c"))).containsExactly("a: load a b c", "b: with a", "c: with a");
    }

    @Test
    void operationsAreNotMovedAcrossOtherChanges() {
        assertThat(join(load("a"), other("f"), load("b"), load("c")))
                .containsExactly("a: load a", "f: write f", "b: load b c", "c: with b");
    }

    @Test
    void operationBeforeTheFirstMemberRunsBeforeTheBatch() {
        PlannedResource repaired = planned("a", Operation.of("repair", "repair"), Load.of("x", List.of("a")));

        assertThat(join(repaired, load("b"))).containsExactly("a: repair, load a b", "b: with a");
    }

    @Test
    void operationWithAPrerequisiteIsNotBatched() {
        PlannedResource repaired = planned("b", Operation.of("repair", "repair"), Load.of("x", List.of("b")));

        assertThat(join(load("a"), repaired, load("c")))
                .containsExactly("a: load a", "b: repair, load b c", "c: with b");
    }

    @Test
    void differentKindsAndUsersAreNotBatchedTogether() {
        assertThat(join(
                        load("a"),
                        planned("b", Load.of("y", List.of("b"))),
                        planned("c", Load.of("y", List.of("c")).as("deploy")),
                        planned("d", Load.of("y", List.of("d")).as("deploy"))))
                .containsExactly("a: load a", "b: load b", "c: load c d", "d: with c");
    }

    @Test
    void optionalOperationIsNotBatched() {
        PlannedResource optional = planned("b", true, Load.of("x", List.of("b")));

        assertThat(join(load("a"), optional, load("c"))).containsExactly("a: load a", "b: load b", "c: load c");
    }

    private static PlannedResource load(String name) {
        return planned(name, Load.of("x", List.of(name)));
    }

    private static PlannedResource other(String name) {
        return planned(name, Operation.of("write " + name, "write"));
    }

    private static PlannedResource planned(String name, Operation... operations) {
        return planned(name, false, operations);
    }

    private static PlannedResource planned(String name, boolean optional, Operation... operations) {
        DeclaredResource declared = ItemFields.declare(Setting.of(name, ""), List.of(), optional, null);
        return new PlannedResource(
                declared, List.of(), List.of(operations), null, List.of(), false, Set.of(), List.of(), List.of(), null);
    }

    private static List<String> join(PlannedResource... resources) {
        Batcher batcher = new Batcher();
        List.of(resources).forEach(resource -> batcher.add(resource));
        return batcher.joined().stream()
                .map(resource -> resource.id().name() + ": "
                        + (resource.with() == null
                                ? String.join(
                                        ", ",
                                        resource.operations().stream()
                                                .map(Operation::summary)
                                                .toList())
                                : "with " + resource.with().name()))
                .toList();
    }

    @Test
    void scriptOfAPathIsWhole() {
        Operation link = new Effect.PlacedLink("/a", true, "b", false, Attributes.ANY).operation("link");

        assertThat(link.as("ann").script()).doesNotContain("\0").contains("suil_stage() {", "suil_link() {");
    }
}
