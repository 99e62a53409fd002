package dev.suil.internal.types.remark;

import dev.suil.internal.types.fields.Check;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.util.List;

/**
 * A command without side effects whose status and output are both read with the facts.
 *
 * @param user who runs it; empty for root
 */
public record Question(Command command, String user) {

    /** Starts a line of the answer that is more than a warning. {@code refuse.sh} has the same mark. */
    static final String MARK = "suil-refuses: ";

    public Question {
        Check.noNul(command.words());
    }

    public Fact<Question, Replies.Reply> fact() {
        return new Fact<>(Replies.INSTANCE, this);
    }

    /** The lines of the answer that have the {@link #MARK}, without it. */
    List<String> marked(Facts facts) {
        return reply(facts).lines().stream()
                .filter(line -> line.startsWith(MARK))
                .map(line -> line.substring(MARK.length()))
                .toList();
    }

    /** A question that was not asked has no findings. */
    Replies.Reply reply(Facts facts) {
        return facts.has(fact()) ? facts.get(fact()) : Replies.Reply.NONE;
    }
}
