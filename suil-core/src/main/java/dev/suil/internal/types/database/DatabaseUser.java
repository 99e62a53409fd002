package dev.suil.internal.types.database;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.AccessChange.Effect;
import dev.suil.internal.step.ListChange;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.Way;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.types.contract.ExplainsSteps;
import dev.suil.internal.types.contract.Forecastable;
import dev.suil.internal.types.contract.IdleFields;
import dev.suil.internal.types.contract.Partial;
import dev.suil.internal.types.contract.PredictedAccess;
import dev.suil.internal.types.contract.Warns;
import dev.suil.internal.types.removal.Account;
import dev.suil.resource.Facts;
import dev.suil.resource.ResourceType;
import java.util.ArrayList;
import java.util.List;

/** A user of a database server. */
interface DatabaseUser
        extends ExplainsSteps, Forecastable, PredictedAccess.Source, Warns, ResourceType, IdleFields, Partial {

    boolean absent();

    boolean revoke();

    @Override
    default List<Idle> idleFields() {
        return IdleFields.withAbsent(absent() && revoke(), "revoke");
    }

    @Override
    default StepRole role() {
        return StepRole.NAMED;
    }

    @Override
    default List<AccessChange> accessIfFound() {
        return List.of(AccessChange.of(Effect.ENDS, Way.ACCOUNT, id().toString(), ""));
    }

    /** Comes from the changes: only the server knows the rights in full, so no fact predicts them. */
    @Override
    default List<AccessChange> access(Facts facts, Work work) {
        String who = id().toString();
        List<AccessChange> found = new ArrayList<>();
        for (StepChange change : work.changes()) {
            ListChange rights = change.items();
            if (change.aspect() == StepChange.Aspect.REMOVAL
                    || Message.from("open").equals(change.from())) {
                found.add(AccessChange.of(Effect.ENDS, Way.ACCOUNT, who, ""));
            } else if (change.aspect() == StepChange.Aspect.CREATION
                    || Message.from(Account.CLOSED).equals(change.from())) {
                found.add(AccessChange.of(Effect.BEGINS, Way.ACCOUNT, who, ""));
            } else if (change.isOf("password") && change.from() != null) {
                found.add(AccessChange.changed(who, change.what(), change.from(), Message.of("Change.asDeclared")));
            } else if (rights != null && !change.isOf("plugin")) {
                AccessChange.between(Way.RIGHT, who, rights.removed(), rights.added())
                        .forEach(right -> found.add(right.withWhat(change.what() + " " + right.what())));
            }
        }
        return found;
    }
}
