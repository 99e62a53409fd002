package dev.suil.internal.types.account;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.account.GroupsSource.Group;
import dev.suil.internal.types.contract.ExplainsSteps;
import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.contract.UnreadableFields;
import dev.suil.internal.types.facts.Accounts;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.fields.FieldConflict;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * A local group.
 *
 * @param system true to choose the ID of a new group from the system range
 */
public record GroupResource(String name, Optional<Long> gid, boolean system, boolean absent)
        implements ExplainsSteps, UnreadableFields.Source {

    public GroupResource {
        Check.newAccount(Messages.text("Check.group"), name);
        gid.ifPresent(number -> Check.id("gid", number));
    }

    @Override
    public ResourceId id() {
        return new ResourceId("group", name);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(GroupsSource.of(name));
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(absent ? Claim.group(name).removed(Removal.CLEARED) : Claim.group(name));
    }

    @Override
    public List<Need> needs() {
        List<Need> needs = new ArrayList<>(List.of(Needs.accountPrograms()));
        needs.add(absent ? isNotPrimary() : isNotFromDirectory(name));
        gid.ifPresent(number -> needs.add(Needs.free(Accounts.Kind.GROUP, name, number)));
        return needs;
    }

    /** The programs that change groups and their members know only {@code /etc/group}. */
    static Need isNotFromDirectory(String name) {
        Fact<String, Group> local = GroupsSource.of(name);
        Fact<Accounts.Key, Accounts.Entry> any = Accounts.of(Accounts.Kind.GROUP, name);
        return new Need(
                Set.of(local, any),
                facts -> facts.get(local).exists() || !facts.get(any).name().equals(name),
                Messages.text("GroupResource.fromDirectory", name),
                any::equals);
    }

    @Override
    public Set<Fact<?, ?>> removes() {
        return absent ? Set.of(Accounts.of(Accounts.Kind.GROUP, name)) : Set.of();
    }

    @Override
    public Optional<String> contradiction(Resource earlier) {
        if (!(withoutMembers(earlier) instanceof GroupResource other)) {
            return Optional.empty();
        } else if (absent != other.absent) {
            return Optional.of(Messages.text("Combination.onlyOneAbsent"));
        }
        return FieldConflict.only("gid", other.gid.orElse(null), gid.orElse(null));
    }

    @Override
    public Optional<Resource> beside(Resource resource) {
        return withoutMembers(resource) instanceof GroupResource other && other.name.equals(name)
                ? Optional.of(new GroupResource(name, gid.or(other::gid), system || other.system, absent))
                : Optional.empty();
    }

    private static Resource withoutMembers(Resource resource) {
        return resource instanceof GroupWithMembers listed ? listed.group() : resource;
    }

    @Override
    public Work work(Facts facts, boolean force) {
        Group is = facts.get(GroupsSource.of(name));
        List<StepChange> changes = new ArrayList<>();
        if (is.exists() == absent) {
            changes.add(StepChange.presence("group", !absent));
        }
        if (gid.isPresent() && !absent && !gid.get().equals(is.gid())) {
            changes.add(StepChange.of(
                    "gid",
                    is.gid() == null ? null : is.gid().toString(),
                    gid.get().toString()));
        }
        if (changes.isEmpty() && !force) {
            return Work.nothing();
        }
        Group then = absent ? Group.ABSENT : new Group(true, gid.orElse(is.gid()));
        String summary = absent
                ? Messages.text("GroupResource.remove", name)
                : is.exists() ? Messages.text("GroupResource.change", name) : Messages.text("GroupResource.add", name);
        Map<Fact<?, ?>, Object> predicted =
                new HashMap<>(Accounts.predict(Accounts.Kind.GROUP, name, !absent, is.gid(), then.gid()));
        predicted.put(GroupsSource.of(name), then);
        return new Work(changes, List.of(Operation.of(summary, script())), predicted);
    }

    @Override
    public Optional<UnreadableFields> unreadableFields() {
        return Optional.of(UnreadableFields.atCreation(Message.of("GroupResource.once"))
                        .with("system", system))
                .filter(any -> !absent && gid.isEmpty());
    }

    /** The primary group of a user cannot be removed. */
    private Need isNotPrimary() {
        Fact<String, Group> group = GroupsSource.of(name);
        return new Need(
                Set.of(group, LocalUsers.ALL),
                facts -> facts.get(LocalUsers.ALL).stream()
                        .noneMatch(user ->
                                Objects.equals(user.get("gid"), facts.get(group).gid())),
                Messages.text("GroupResource.primaryGroup"),
                changed -> changed.key() instanceof UserKey);
    }

    /** Checks again whether the group exists, since an earlier operation may have added or removed it. */
    private String script() {
        String word = Sh.quote(name);
        String there = "if grep -q " + Sh.quote("^" + name.replace(".", "\\.").replace("$", "\\$") + ":")
                + " /etc/group; then\n";
        if (absent) {
            return there + "  groupdel -- " + word + "\nfi\n";
        }
        String number = gid.map(one -> " -g " + one).orElse("");
        return there
                + (gid.isEmpty() ? "  :\n" : "  groupmod" + number + " -- " + word + "\n")
                + "else\n  groupadd" + (system ? " -r" : "") + number + " -- " + word + "\nfi\n";
    }

    @Override
    public StepRole role() {
        return StepRole.NAMED;
    }
}
