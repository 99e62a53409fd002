package dev.suil.internal.types.database;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.AccessChange.Effect;
import dev.suil.internal.step.ListChange;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Way;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.types.removal.Account;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.List;

/** The access in the changes of a database user. Only the server knows its rights in full, so no fact predicts them. */
final class DatabaseAccess {

    private DatabaseAccess() {}

    static List<AccessChange> of(ResourceId user, List<StepChange> changes) {
        String who = user.toString();
        List<AccessChange> found = new ArrayList<>();
        for (StepChange change : changes) {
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
