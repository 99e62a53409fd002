package dev.suil.internal.types;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.types.TypeCases.Case;
import dev.suil.resource.Change;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Plan;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests expected plans. Each case has a name, a resource, facts, the changes as text, and the operation summaries. */
class PlanCasesTest {

    static List<Case> cases() {
        return TypeCases.collect(TypeCases::plans);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void planMatchesTheCase(Case expected) {
        Plan plan = expected.resource().plan(Facts.of(expected.facts()), false);
        assertThat(plan.changes().stream().map(PlanCasesTest::text)).containsExactlyElementsOf(expected.changes());
        assertThat(plan.operations().stream().map(Operation::summary)).containsExactlyElementsOf(expected.operations());
    }

    private static String text(Change change) {
        if (change instanceof Change.Content content) {
            byte[] from = content.from();
            return content.what() + ": " + (from == null ? null : new String(from)) + " -> " + new String(content.to());
        }
        Change.Attribute attribute = (Change.Attribute) change;
        return attribute.what() + ": " + attribute.from() + " -> " + attribute.to();
    }
}
