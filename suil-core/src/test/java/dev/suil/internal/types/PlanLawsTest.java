package dev.suil.internal.types;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.types.facts.Accounts;
import dev.suil.internal.types.facts.CommandChecks;
import dev.suil.internal.types.packages.DpkgInterrupted;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.FollowedFiles;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Plan;
import dev.suil.testing.Tier;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.Tuple;

/** Properties that hold for every resource, whatever its type and the node's state. */
@Tag(Tier.VERIFY)
class PlanLawsTest {

    @Property(edgeCases = EdgeCasesMode.NONE)
    void thePredictedStateNeedsNoChange(@ForAll("cases") States.Case any) {
        Plan plan = any.resource().plan(any.facts(), false);
        Facts then = any.facts().with(plan.predicted());
        assertThat(any.resource().plan(then, false)).isEqualTo(Plan.nothing());
    }

    @Property(edgeCases = EdgeCasesMode.NONE)
    void thePredictedStateOfAForcedRunNeedsNoChange(@ForAll("cases") States.Case any) {
        Facts then = any.facts().with(any.resource().plan(any.facts(), true).predicted());
        assertThat(any.resource().plan(then, false)).isEqualTo(Plan.nothing());
    }

    @Property(edgeCases = EdgeCasesMode.NONE)
    void planHasOperationsIfAndOnlyIfItHasDifferences(@ForAll("cases") States.Case any) {
        Plan plan = any.resource().plan(any.facts(), false);
        assertThat(plan.operations().isEmpty()).isEqualTo(plan.changes().isEmpty());
        if (plan.operations().isEmpty()) {
            assertThat(plan).isEqualTo(Plan.nothing());
        }
    }

    @Property(edgeCases = EdgeCasesMode.NONE)
    void forceAddsOperationsButNoDifferences(@ForAll("cases") States.Case any) {
        Facts facts = any.facts().has(DpkgInterrupted.FACT)
                ? any.facts().with(Map.of(DpkgInterrupted.FACT, false))
                : any.facts();
        Plan forced = any.resource().plan(facts, true);
        assertThat(forced.changes().stream().map(Object::getClass).toList())
                .isEqualTo(any.resource().plan(facts, false).changes().stream()
                        .map(Object::getClass)
                        .toList());
        boolean nothingToForce = TypeCases.ALL.stream().anyMatch(type -> type.hasNothingToForce(any.resource(), facts));
        if (!nothingToForce) {
            assertThat(forced.operations()).isNotEmpty();
        }
    }

    @Property(edgeCases = EdgeCasesMode.NONE)
    void predictedFactsBelongToSourcesThatAreReadOrShared(@ForAll("cases") States.Case any) {
        Plan plan = any.resource().plan(any.facts(), true);
        Set<String> sources = new HashSet<>(Set.of(
                Accounts.INSTANCE.name(),
                CommandChecks.INSTANCE.name(),
                FollowedFiles.INSTANCE.name(),
                FilesSource.attributes("/").source().name()));
        any.facts().all().forEach(fact -> sources.add(fact.source().name()));
        assertThat(plan.predicted().keySet())
                .allMatch(fact -> sources.contains(fact.source().name()));
    }

    @Property(edgeCases = EdgeCasesMode.NONE)
    void scriptsAndSummariesOmitContentAndPasswords(@ForAll("cases") States.Case any) {
        for (Operation operation : any.resource().plan(any.facts(), true).operations()) {
            assertThat(operation.script() + operation.summary()).doesNotContain("s3cret");
        }
    }

    /** Otherwise suil would report that the resource conflicts with itself. */
    @Property(tries = 500, edgeCases = EdgeCasesMode.NONE)
    void fullyManagedFileIsNotAlsoEdited(@ForAll("cases") States.Case any) {
        assertThat(Collections.disjoint(any.resource().fills(), any.resource().edits()))
                .isTrue();
    }

    @Provide
    Arbitrary<States.Case> cases() {
        return Arbitraries.frequencyOf(
                        Tuple.of(3, Arbitraries.oneOf(TypeCases.collect(TypeCases::generated))),
                        Tuple.of(1, States.ofEach(Arbitraries.of(TypeCases.collect(TypeCases::resources)))))
                .filter(PlanLawsTest::isNotRefused);
    }

    /** Force does not override a refusal. */
    private static boolean isNotRefused(States.Case any) {
        try {
            any.resource().plan(any.facts(), false);
        } catch (PlanException e) {
            assertThatExceptionOfType(PlanException.class)
                    .isThrownBy(() -> any.resource().plan(any.facts(), true));
            return false;
        }
        return true;
    }
}
