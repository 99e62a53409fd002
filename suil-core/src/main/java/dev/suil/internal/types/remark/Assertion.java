package dev.suil.internal.types.remark;

import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.ExplainsSteps;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.ResourceId;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Something that must hold once its module is applied. Its findings are what is in the way.
 *
 * @param message what is in the way if it does not hold; may be empty
 * @param wanted the data that its condition uses, as text
 */
public record Assertion(String name, Holds holds, @Nullable Question question, String message, String wanted)
        implements ExplainsSteps, Remark {

    /** The value of its condition. */
    public enum Holds {
        TRUE,
        /** False with the facts as they were read. */
        FALSE,
        /** False whatever an apply does, because it does not depend on the module's facts. */
        NEVER
    }

    @Override
    public ResourceId id() {
        return new ResourceId("assert", name);
    }

    /**
     * Returns a copy that knows what its condition depends on.
     *
     * @param data the data that it uses
     * @param facts whether it uses facts, which an apply can change
     */
    public Assertion about(String data, boolean facts) {
        return new Assertion(name, holds == Holds.FALSE && !facts ? Holds.NEVER : holds, question, message, data);
    }

    /** Its name in the host's state. If it asks for something else, such as another port, it has another one. */
    public String key() {
        String asked = question == null ? wanted : question.command().line();
        return name + " " + Bytes.of(asked).sha256().substring(0, 16);
    }

    @Override
    public Assertion as(String user) {
        return question == null
                ? this
                : new Assertion(name, holds, new Question(question.command(), user), message, wanted);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return question == null ? Set.of() : Set.of(question.fact());
    }

    @Override
    public Work work(Facts facts, boolean force) {
        if (holds == Holds.NEVER) {
            throw new PlanException(String.join("; ", reasons(List.of())));
        }
        return Work.nothing();
    }

    @Override
    public List<String> findings(Facts facts) {
        if (question == null) {
            return holds == Holds.FALSE ? reasons(List.of()) : List.of();
        }
        Replies.Reply reply = question.reply(facts);
        return reply.failed() ? reasons(reply.lines()) : List.of();
    }

    /**
     * The findings that a command of a ready module has marked as in {@code refuse.sh}. The command itself succeeds.
     * They fail the node when all else is done, and stop no other node.
     */
    public List<String> ofAccess(Facts facts) {
        List<String> marked = question == null ? List.of() : question.marked(facts);
        return marked.isEmpty() ? marked : reasons(marked);
    }

    private List<String> reasons(List<String> printed) {
        List<String> all = Stream.concat(printed.stream(), message.lines().filter(line -> !line.isBlank()))
                .toList();
        return all.isEmpty() ? List.of(Messages.text("Assertion.notTrue")) : all;
    }

    @Override
    public StepRole role() {
        return StepRole.CHECK;
    }
}
