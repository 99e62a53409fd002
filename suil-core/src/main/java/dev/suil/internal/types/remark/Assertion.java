package dev.suil.internal.types.remark;

import dev.suil.internal.text.Messages;
import dev.suil.resource.Facts;
import dev.suil.resource.Plan;
import dev.suil.resource.PlanException;
import dev.suil.resource.ResourceId;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Something that must hold once its module is applied. Its findings are what is in the way.
 *
 * @param message what is in the way if it does not hold; may be empty
 */
public record Assertion(String name, Truth truth, @Nullable Question question, String message) implements Remark {

    /** The value of its condition. */
    public enum Truth {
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

    /** Returns a copy whose condition no apply can change. */
    public Assertion fixed() {
        return truth == Truth.FALSE ? new Assertion(name, Truth.NEVER, question, message) : this;
    }

    @Override
    public Assertion as(String user) {
        return question == null ? this : new Assertion(name, truth, new Question(question.command(), user), message);
    }

    @Override
    public Plan plan(Facts facts, boolean force) {
        if (truth == Truth.NEVER) {
            throw new PlanException(String.join("; ", reasons(List.of())));
        }
        return Plan.nothing();
    }

    @Override
    public List<String> findings(Facts facts) {
        if (question == null) {
            return truth == Truth.FALSE ? reasons(List.of()) : List.of();
        }
        return question.reply(facts)
                .filter(reply -> !reply.succeeded())
                .map(reply -> reasons(reply.lines()))
                .orElse(List.of());
    }

    private List<String> reasons(List<String> printed) {
        List<String> all = Stream.concat(printed.stream(), message.lines().filter(line -> !line.isBlank()))
                .toList();
        return all.isEmpty() ? List.of(Messages.text("Assertion.notTrue")) : all;
    }
}
