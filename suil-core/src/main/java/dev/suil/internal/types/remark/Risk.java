package dev.suil.internal.types.remark;

import dev.suil.internal.step.StepRole;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.types.contract.ExplainsSteps;
import dev.suil.internal.types.contract.Inert;
import dev.suil.internal.types.contract.Warns;
import dev.suil.resource.Facts;
import dev.suil.resource.ResourceId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the changes of a module put at risk. Its findings lead the plan if the module changes something. Its question is
 * asked only once a plan changes its module, so that it costs nothing otherwise.
 *
 * @param needsReview whether only a saved plan may make those changes if there are findings; null for no
 */
public record Risk(
        String text, @Nullable Question question, @Nullable Boolean needsReview)
        implements ExplainsSteps, Inert, Warns, Remark {

    /** Why the module must not make its changes; empty if it may. */
    public List<String> refusals(Facts facts) {
        return question == null ? List.of() : question.marked(facts);
    }

    @Override
    public ResourceId id() {
        return new ResourceId("risk", text);
    }

    @Override
    public Risk as(String user) {
        return question == null ? this : new Risk(text, new Question(question.command(), user), needsReview);
    }

    @Override
    public List<String> findings(Facts facts) {
        if (question == null) {
            return List.of(text);
        }
        List<String> lines = question.reply(facts).lines().stream()
                .filter(line -> !line.startsWith(Question.MARK))
                .toList();
        return lines.isEmpty() ? List.of() : List.of(text + ": " + String.join(", ", lines));
    }

    @Override
    public List<Message> risks() {
        return question == null ? List.of(Message.of("ResourceComparison.declaredRisk")) : List.of();
    }

    @Override
    public StepRole role() {
        return StepRole.CHECK;
    }
}
