package dev.suil.internal.types.contract;

import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepRole;
import java.util.List;

/** A resource that says what its steps mean, for reports and handlers. */
public interface ExplainsSteps extends BuiltInResource {

    default StepRole role() {
        return StepRole.OTHER;
    }

    /** Whether a step with these changes creates its object. */
    default boolean isCreatedBy(List<StepChange> changes) {
        return startsWithCreation(changes);
    }

    static boolean startsWithCreation(List<StepChange> changes) {
        return !changes.isEmpty() && changes.get(0).aspect() == StepChange.Aspect.CREATION;
    }

    /** Whether a step with these changes runs the handlers that its item notifies. */
    default boolean runsHandlers(List<StepChange> changes) {
        return true;
    }

    /** Adds what only the type knows about one of the {@code changes} of its step. */
    default ChangeSummary describe(StepChange change, ChangeSummary usual, List<StepChange> changes) {
        return usual;
    }
}
