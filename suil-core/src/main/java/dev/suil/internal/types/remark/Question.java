package dev.suil.internal.types.remark;

import dev.suil.internal.types.fields.Check;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;

/**
 * A command without side effects whose status and output are both read with the facts.
 *
 * @param user who runs it; empty for root
 */
public record Question(Command command, String user) {

    public Question {
        Check.noNul(command.words());
    }

    public Fact<Question, Replies.Reply> fact() {
        return new Fact<>(Replies.INSTANCE, this);
    }

    /** A question that was not asked has no findings. */
    Replies.Reply reply(Facts facts) {
        return facts.has(fact()) ? facts.get(fact()) : Replies.Reply.NONE;
    }
}
