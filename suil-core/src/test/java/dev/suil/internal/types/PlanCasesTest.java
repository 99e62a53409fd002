package dev.suil.internal.types;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.module.declared.ItemFields;
import dev.suil.internal.plan.show.StepSummaries;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepSummary;
import dev.suil.internal.step.WholeContent;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.TypeCases.Case;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.PredictedAccess;
import dev.suil.plan.Step;
import dev.suil.resource.Change;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Plan;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests expected plans. Each case has a name, a resource, facts, the changes as text, and the operation summaries. */
class PlanCasesTest {

    /** The parts of suil's messages that have several words. */
    private static final List<String> PHRASES = Messages.keys().stream()
            .flatMap(key -> Stream.of(Messages.text(key).split("\\{\\d}", -1)))
            .filter(words -> words.strip().length() > 10 && words.strip().contains(" "))
            .toList();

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

    @Test
    void storedFormHasTheKindOfStep() {
        Map<String, Set<Step.Kind>> kinds = new TreeMap<>();
        for (Case one : cases()) {
            Facts facts = Facts.of(one.facts());
            Work work = BuiltInResource.workOf(one.resource(), facts, false);
            PlannedResource step = new PlannedResource(
                    ItemFields.declare(one.resource(), List.of(), null),
                    work.changes(),
                    work.operations(),
                    null,
                    List.of(),
                    false,
                    Set.of(),
                    work.risks(),
                    PredictedAccess.of(one.resource(), facts, work),
                    null);

            if (!work.isNothing()) {
                StepSummary stored = StepSummaries.of("m", step);
                assertThat(stored.changes()).hasSameSizeAs(step.changes());
                if (!step.changes().isEmpty()
                        && step.changes().stream().allMatch(change -> change.aspect() == StepChange.Aspect.REMOVAL)
                        && !step.id().type().matches("directory|compose|archive")) {
                    assertThat(stored.kind()).as("%s", step.changes()).isEqualTo(Step.Kind.REMOVE);
                }
                kinds.computeIfAbsent(step.id().type(), type -> new TreeSet<>()).add(stored.kind());
            }
        }

        assertThat(List.of("file", "user", "package"))
                .allSatisfy(type -> assertThat(kinds.get(type))
                        .as(type)
                        .containsExactly(Step.Kind.CREATE, Step.Kind.CHANGE, Step.Kind.REMOVE));
        assertThat(kinds.get("command")).containsExactly(Step.Kind.RUN);
        assertThat(kinds.get("service")).containsExactly(Step.Kind.CHANGE);
    }

    /** A saved plan could not follow a new wording of a message that was printed into another text. */
    @ParameterizedTest
    @MethodSource("cases")
    void messagesStayKeysAndValues(Case one) {
        Work work = BuiltInResource.workOf(one.resource(), Facts.of(one.facts()), false);

        Stream.concat(
                        work.risks().stream(),
                        work.changes().stream().flatMap(change -> Stream.of(change.what(), change.from(), change.to())))
                .filter(Objects::nonNull)
                .forEach(text ->
                        assertThat(PHRASES).noneMatch(phrase -> plain(text).anyMatch(part -> part.contains(phrase))));
    }

    private static Stream<String> plain(Object text) {
        return text instanceof Message message
                ? message.values().stream().flatMap(PlanCasesTest::plain)
                : Stream.of((String) text);
    }

    private static String text(Change change) {
        if (change instanceof WholeContent content) {
            byte[] from = content.from();
            return content.what() + ": " + (from == null ? null : new String(from, StandardCharsets.UTF_8)) + " -> "
                    + new String(content.to(), StandardCharsets.UTF_8);
        }
        Change.Attribute attribute = (Change.Attribute) change;
        return attribute.what() + ": " + attribute.from() + " -> " + attribute.to();
    }
}
