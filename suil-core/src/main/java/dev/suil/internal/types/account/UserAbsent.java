package dev.suil.internal.types.account;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.Way;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.account.GroupsSource.Group;
import dev.suil.internal.types.account.UserActivity.Activity;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.ExplainsSteps;
import dev.suil.internal.types.contract.Forecastable;
import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.contract.Warns;
import dev.suil.internal.types.facts.Accounts;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.fields.FieldConflict;
import dev.suil.resource.Backup;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A user to remove.
 *
 * @param name the login name
 * @param removeHome true to remove the home folder and mail spool too
 * @param endProcesses true to stop the system services that run as the user too
 */
public record UserAbsent(String name, boolean removeHome, boolean endProcesses)
        implements ExplainsSteps, Forecastable, Warns {

    public UserAbsent {
        Check.newAccount(Messages.text("Check.user"), name);
    }

    @Override
    public ResourceId id() {
        return new ResourceId("user", name);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(UsersSource.of(name, false), UserActivity.of(name));
    }

    @Override
    public Footprint footprint() {
        Footprint user = Footprint.of(
                Claim.user(name).removed(Removal.CLEARED),
                AuthorizedKeyRemoval.exact(new KeyFile(name, AuthorizedKeyResource.DEFAULT)),
                Claim.path("/var/spool/cron/crontabs/" + name).shared(),
                Claim.path("/var/lib/systemd/linger/" + name).shared());
        return user.and(Claim.path("~" + name).shared().saved(removeHome ? Backup.TREE : Backup.PATH));
    }

    @Override
    public List<Need> needs() {
        return List.of(Needs.accountPrograms());
    }

    @Override
    public Set<Fact<?, ?>> removes() {
        return Set.of(Accounts.of(Accounts.Kind.USER, name));
    }

    @Override
    public Optional<String> contradiction(Resource earlier) {
        if (earlier instanceof UserResource) {
            return Optional.of(Messages.text("Combination.onlyOneAbsent"));
        }
        return earlier instanceof UserAbsent other
                ? FieldConflict.only("remove_home", other.removeHome, removeHome)
                : Optional.empty();
    }

    @Override
    public Optional<Resource> beside(Resource resource) {
        return resource instanceof UserAbsent other
                ? Optional.of(new UserAbsent(name, removeHome, endProcesses || other.endProcesses))
                : Optional.empty();
    }

    @Override
    public Work work(Facts facts, boolean force) {
        UserAccount is = facts.get(UsersSource.of(name, false));
        Activity activity = facts.has(UserActivity.of(name)) ? facts.get(UserActivity.of(name)) : Activity.NONE;
        boolean jobs = activity.crontab() || activity.linger();
        if (is.directory()) {
            throw new PlanException(Messages.text("DirectoryUser.cannotRemove", name));
        }
        boolean keptHome = !removeHome && !activity.home().isEmpty();
        if ((!is.exists() && !jobs && !keptHome || unfinished(facts).isPresent()) && !force) {
            return Work.nothing();
        }
        Map<Fact<?, ?>, Object> predicted = new HashMap<>(UsersSource.known(name, facts, user -> UserAccount.ABSENT));
        predicted.putAll(Accounts.predict(Accounts.Kind.USER, name, false, is.uid(), null));
        // userdel also removes the group that was created with the user.
        if (is.group() != null && name.equals(is.group().name()) && facts.has(GroupsSource.of(name))) {
            predicted.put(GroupsSource.of(name), Group.ABSENT);
            predicted.putAll(Accounts.predict(
                    Accounts.Kind.GROUP, name, false, is.group().id(), null));
        }
        predicted.put(UserActivity.of(name), Activity.NONE);
        List<StepChange> changes = new ArrayList<>();
        removed(changes, "user", is.exists());
        removed(changes, "crontab", activity.crontab());
        removed(changes, "linger", activity.linger());
        if (keptHome) {
            changes.add(StepChange.of(activity.home(), name, Message.of("UserAbsent.forRoot")));
        }
        List<Operation> operations = new ArrayList<>();
        if (jobs) {
            operations.add(Operation.of(Messages.text("UserAbsent.stopJobs", name), UserScripts.stopJobs(name)));
        }
        operations.add(Operation.of(
                Messages.text("UserAbsent.remove", name), UserScripts.remove(name, removeHome, endProcesses)));
        List<Message> risks = new ArrayList<>(is.exists() ? risks() : List.of());
        risks.addAll(risks(activity));
        return new Work(changes, operations, predicted, false, risks);
    }

    /** Names the accounts that these resources could only close, because a system service runs as the user. */
    public static Stream<String> unfinished(Stream<Resource> resources, Facts facts) {
        return resources.flatMap(resource -> BuiltInResource.innermost(resource) instanceof UserAbsent user
                ? user.unfinished(facts).stream()
                : Stream.empty());
    }

    private Optional<String> unfinished(Facts facts) {
        if (endProcesses || !reads().stream().allMatch(facts::has)) {
            return Optional.empty();
        }
        Set<String> units = facts.get(UserActivity.of(name)).units();
        return Optional.of(Messages.text("UserAbsent.onlyClosed", name, String.join(", ", units)))
                .filter(any -> !units.isEmpty() && UserRemoval.isClosed(facts.get(UsersSource.of(name, false))));
    }

    private static void removed(List<StepChange> changes, String what, boolean exists) {
        if (exists) {
            changes.add(StepChange.presence(what, false));
        }
    }

    private List<Message> risks(Activity activity) {
        List<Message> risks = new ArrayList<>();
        if (!activity.processes().isEmpty() && (endProcesses || activity.units().isEmpty())) {
            risks.add(Message.of("UserAbsent.processes", name, String.join(", ", activity.processes())));
        }
        if (!activity.units().isEmpty()) {
            String units = String.join(", ", activity.units());
            risks.add(
                    endProcesses
                            ? Message.of("UserAbsent.units", name, units)
                            : Message.of("UserAbsent.mayOnlyClose", name, units));
        }
        if (!activity.sharing().isEmpty()) {
            risks.add(Message.of("UserAbsent.sharedId", name, String.join(", ", activity.sharing())));
        }
        if (activity.crontab()) {
            risks.add(Message.of("UserAbsent.crontab", name));
        }
        return risks;
    }

    @Override
    public List<Message> risks() {
        return removeHome ? List.of(Message.of("UserAbsent.homeLost", name)) : List.of();
    }

    @Override
    public StepRole role() {
        return StepRole.NAMED;
    }

    @Override
    public List<AccessChange> accessIfFound() {
        return List.of(AccessChange.of(AccessChange.Effect.ENDS, Way.ACCOUNT, id().name(), ""));
    }
}
