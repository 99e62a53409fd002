package dev.suil.internal.types.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.types.command.CommandResource.When;
import dev.suil.internal.types.facts.CommandChecks;
import dev.suil.internal.types.facts.Trigger;
import dev.suil.internal.types.facts.Triggers;
import dev.suil.internal.types.facts.Triggers.Recorded;
import dev.suil.resource.Bytes;
import dev.suil.resource.Change;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Plan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when a command with triggers runs. */
class CommandTriggersTest {

    private static final Command DONE = new Command(List.of("is-done"), true);
    private static final Command NEEDED = new Command(List.of("is-needed"), true);

    /**
     * Columns: the recorded triggers, whether {@code unless} and {@code only_if} succeed (empty if not declared), and
     * the expected result.
     */
    @ParameterizedTest
    @CsvSource({
        "nothing, , , not done",
        "old, , , done with other triggers",
        "new, , ,",
        "new, yes, ,",
        "new, no, , not done",
        "old, yes, , done with other triggers",
        "old, no, , not done",
        "nothing, yes, , not done",
        "old, , yes, done with other triggers",
        "old, , no,",
        "new, , yes,",
        "new, no, no,",
        "old, yes, no,",
    })
    void commandRunsIfItIsNotDoneOrItsTriggersChanged(
            String recorded, @Nullable String unless, @Nullable String onlyIf, @Nullable String before) {
        CommandResource command = command("new", unless == null ? null : DONE, onlyIf == null ? null : NEEDED);
        Map<Fact<?, ?>, Object> facts = new HashMap<>();
        facts.put(
                Triggers.of("set"),
                recorded.equals("nothing") ? Recorded.NONE : Recorded.of(new Trigger("set", Bytes.of(recorded))));
        if (unless != null) {
            facts.put(CommandChecks.succeeds(DONE), unless.equals("yes"));
        }
        if (onlyIf != null) {
            facts.put(CommandChecks.succeeds(NEEDED), onlyIf.equals("yes"));
        }
        assertThat(command.reads()).isEqualTo(facts.keySet());

        Plan plan = command.plan(Facts.of(facts), false);

        if (before == null) {
            assertThat(plan).isEqualTo(Plan.nothing());
        } else {
            assertThat(plan.changes()).containsExactly(new Change.Attribute("command", before, "done"));
            assertThat(command.plan(Facts.of(facts).with(plan.predicted()), false))
                    .isEqualTo(Plan.nothing());
        }
    }

    /** The private and public renderings have different triggers, but must give the same script. */
    @Test
    void theScriptDoesNotDependOnTheValueOfATrigger() {
        Facts facts = Facts.of(Map.of(
                Triggers.of("set"), Recorded.of(new Trigger("set", Bytes.of("s3cret"))),
                CommandChecks.succeeds(DONE), false,
                CommandChecks.succeeds(NEEDED), true));

        assertThat(script(command("s3cret", DONE, NEEDED), facts))
                .isEqualTo(script(command("sha256:1", DONE, NEEDED), facts))
                .doesNotContain("s3cret");
    }

    /** Two commands may depend on the same condition, which the first does not change. */
    @Test
    void sharedConditionStaysTrueForTheNextCommand() {
        CommandResource first = command("a", null, NEEDED);
        Facts facts = Facts.of(Map.of(
                Triggers.of("set"), Recorded.NONE,
                CommandChecks.exists("/x"), false,
                CommandChecks.succeeds(NEEDED), true));
        CommandResource second = new CommandResource(
                "make x",
                new CommandRun(new Command(List.of("x"), true), null, Map.of(), null),
                new CommandResource.When("/x", null, NEEDED, null, false, null),
                null,
                null);

        Facts then = facts.with(first.plan(facts, false).predicted());

        assertThat(second.plan(then, false).operations()).hasSize(1);
    }

    private static String script(CommandResource command, Facts facts) {
        List<Operation> operations = command.plan(facts, true).operations();
        return operations.get(0).summary() + operations.get(0).script();
    }

    private static CommandResource command(String trigger, @Nullable Command unless, @Nullable Command onlyIf) {
        return new CommandResource(
                "set",
                new CommandRun(new Command(List.of("set"), true), null, Map.of(), null),
                new When(null, unless, onlyIf, Bytes.of(trigger), false, null),
                null,
                null);
    }
}
