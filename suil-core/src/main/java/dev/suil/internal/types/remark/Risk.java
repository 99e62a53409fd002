package dev.suil.internal.types.remark;

import dev.suil.resource.Facts;
import dev.suil.resource.Plan;
import dev.suil.resource.ResourceId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the changes of a module put at risk. Its findings lead the plan if the module changes something. */
public record Risk(String text, @Nullable Question question) implements Remark {

    @Override
    public ResourceId id() {
        return new ResourceId("risk", text);
    }

    @Override
    public Risk as(String user) {
        return question == null ? this : new Risk(text, new Question(question.command(), user));
    }

    @Override
    public Plan plan(Facts facts, boolean force) {
        return Plan.nothing();
    }

    @Override
    public List<String> findings(Facts facts) {
        if (question == null) {
            return List.of(text);
        }
        return question.reply(facts)
                .filter(reply -> !reply.lines().isEmpty())
                .map(reply -> List.of(text + ": " + String.join(", ", reply.lines())))
                .orElse(List.of());
    }
}
