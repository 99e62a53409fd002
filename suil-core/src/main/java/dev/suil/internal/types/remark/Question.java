package dev.suil.internal.types.remark;

import dev.suil.internal.text.Bundled;
import dev.suil.internal.types.base.Check;
import dev.suil.internal.types.base.CommandOutput;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Sh;
import java.util.List;
import java.util.Optional;

/**
 * A command without side effects whose status and output are both read with the facts.
 *
 * @param user who runs it; empty for root
 */
public record Question(Command command, String user) {

    private static final String SCRIPT = Bundled.script(Question.class, "question.sh");

    public Question {
        Check.noNul(command.words());
    }

    /** @param lines what the command printed, without empty lines */
    record Reply(boolean succeeded, List<String> lines) {}

    Fact<Command, CommandOutput.Output> fact() {
        String values = "question=" + Sh.quote(command.isolated()) + " user=" + Sh.quote(user) + "\n";
        return CommandOutput.of(new Command(List.of(values + SCRIPT), true));
    }

    /** Empty if the command did not run, as in the test of a module. */
    Optional<Reply> reply(Facts facts) {
        String text = facts.has(fact()) ? facts.get(fact()).text() : null;
        if (text == null || text.isEmpty()) {
            return Optional.empty();
        }
        List<String> lines = text.lines()
                .skip(1)
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .distinct()
                .toList();
        return Optional.of(new Reply(text.startsWith("0\n"), lines));
    }
}
