package dev.suil.internal.types.account;

import dev.suil.internal.text.Messages;
import dev.suil.internal.types.account.GroupsSource.Group;
import dev.suil.internal.types.base.Accounts;
import dev.suil.internal.types.base.BuiltInResource;
import dev.suil.internal.types.base.Check;
import dev.suil.internal.types.base.Needs;
import dev.suil.resource.Backup;
import dev.suil.resource.Change;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.Plan;
import dev.suil.resource.ResourceId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A user to remove.
 *
 * @param name the login name
 * @param removeHome true to remove the home folder and mail spool too
 */
public record UserAbsent(String name, boolean removeHome) implements BuiltInResource {

    public UserAbsent {
        Check.newAccount(Messages.text("Check.user"), name);
    }

    @Override
    public ResourceId id() {
        return new ResourceId("user", name);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(UsersSource.of(name, false));
    }

    @Override
    public Footprint footprint() {
        Footprint user = Footprint.of(Claim.user(name));
        return removeHome ? user.and(Claim.path("~" + name).shared().saved(Backup.Copy.TREE)) : user;
    }

    @Override
    public List<Need> needs() {
        return List.of(Needs.accountPrograms());
    }

    @Override
    public Plan plan(Facts facts, boolean force) {
        UserAccount is = facts.get(UsersSource.of(name, false));
        if (!is.exists() && !force) {
            return Plan.nothing();
        }
        Map<Fact<?, ?>, Object> predicted = new HashMap<>(UsersSource.known(name, facts, user -> UserAccount.ABSENT));
        predicted.putAll(Accounts.predict(Accounts.Kind.USER, name, false, is.uid(), null));
        // userdel also removes the group that was created with the user.
        if (is.group() != null && name.equals(is.group().name()) && facts.has(GroupsSource.of(name))) {
            predicted.put(GroupsSource.of(name), Group.ABSENT);
            predicted.putAll(Accounts.predict(
                    Accounts.Kind.GROUP, name, false, is.group().id(), null));
        }
        return new Plan(
                is.exists()
                        ? List.of(new Change.Attribute("user", Check.presence(true), Check.presence(false)))
                        : List.of(),
                List.of(Operation.of(Messages.text("UserAbsent.remove", name), UserScripts.remove(name, removeHome))),
                predicted);
    }
}
