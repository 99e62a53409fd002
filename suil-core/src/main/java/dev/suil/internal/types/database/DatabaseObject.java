package dev.suil.internal.types.database;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.database.DatabaseEntries.Entry;
import dev.suil.internal.types.database.DatabaseEntries.Question;
import dev.suil.internal.types.database.DatabaseEntries.Server;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Removal;
import dev.suil.resource.ResourceId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What the removals of databases, users and rights have in common. */
interface DatabaseObject extends Removable {

    /** The fact that describes it. */
    Fact<Question, Entry> fact();

    /** Its entry, from a server that answers. What a stopped or removed server holds is still on the disk. */
    default Entry entry(Facts facts) {
        Entry entry = facts.get(fact());
        if (entry.server() != Server.ANSWERS) {
            throw new PlanException(
                    Messages.text("DatabaseThing.noAnswer", fact().key().server()));
        }
        return entry;
    }

    @Override
    default Set<Fact<?, ?>> reads() {
        return Set.of(fact());
    }

    @Override
    default Footprint footprint() {
        return Footprint.of(Claim.of("rights of", fact().key().toString()));
    }

    /** The plan that takes something away with {@code sql}. */
    default Work revoking(String what, String owner, String sql, Entry then) {
        return new Work(
                List.of(StepChange.presence(what, false)),
                List.of(fact().key().server().operation(Messages.text("DatabaseThing.revoke", what, owner), sql)),
                Map.of(fact(), then));
    }

    /** A claim on a part of a resource, such as {@code password of mariadb_user shop@localhost}. */
    static Claim part(String what, ResourceId of, Removal removal) {
        return Claim.thing(what + " of", of.toString(), removal);
    }

    /** Four digits of a digest show that a password has changed, but identify none. */
    static Optional<String> passwordMark(Entry user) {
        return user.all("digest").stream().findFirst().map(digest -> digest.substring(0, 4));
    }

    /** Whether a password is no longer the one that suil set, in a user who stays open. */
    static boolean isOtherPassword(Entry user, ResourceId id, Past past) {
        return !past.left().isEmpty()
                && !past.left().equals(passwordMark(user).orElse(""))
                && !past.going().contains(id.toString());
    }
}
