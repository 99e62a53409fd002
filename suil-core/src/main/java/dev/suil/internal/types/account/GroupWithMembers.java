package dev.suil.internal.types.account;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.AccessChange.Effect;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.Way;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.ExplainsSteps;
import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.contract.Parts;
import dev.suil.internal.types.contract.PredictedAccess;
import dev.suil.internal.types.contract.UnreadableFields;
import dev.suil.internal.types.contract.Warns;
import dev.suil.internal.types.facts.Ident;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.fields.FieldConflict;
import dev.suil.internal.types.removal.SuilLogin;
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
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A group with the complete list of its members.
 *
 * @param joining the groups that the items of users name, by user, if they can be this one. Such a user stays, and its
 *     own item adds a new one
 */
public record GroupWithMembers(GroupResource group, Set<String> users, Map<String, Set<String>> joining)
        implements ExplainsSteps, PredictedAccess.Source, UnreadableFields.Source, Warns {

    public GroupWithMembers {
        users.forEach(user -> Check.account(Messages.text("Check.user"), user));
        users = Collections.unmodifiableSet(new TreeSet<>(users));
        joining = Collections.unmodifiableMap(new TreeMap<>(joining));
    }

    /** For a resource that removes all other users from the group. */
    static Claim exact(String group) {
        return Claim.thing("members of", group, Removal.CLEARED);
    }

    private String name() {
        return group.name();
    }

    @Override
    public ResourceId id() {
        return group.id();
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = new HashSet<>(group.reads());
        reads.addAll(List.of(MembersSource.ALL, LocalUsers.ALL));
        if (MembershipRemoval.isForLogin(name())) {
            reads.add(SuilLogin.FACT);
        }
        users.forEach(user -> reads.add(UsersSource.of(user, false)));
        return reads;
    }

    /** A member's account is not closed: the group would take it back in every run. */
    @Override
    public Footprint footprint() {
        List<Claim> claims = new ArrayList<>(group.footprint().claims());
        claims.add(exact(name()));
        for (String user : users) {
            claims.add(MembershipRemoval.claim(user, name()));
            claims.add(UserRemoval.loginOf(user));
        }
        return new Footprint(claims);
    }

    @Override
    public List<Need> needs() {
        return Stream.concat(
                        group.needs().stream(),
                        users.stream()
                                .filter(user ->
                                        !joining.getOrDefault(user, Set.of()).contains(name()))
                                .map(Needs::user))
                .toList();
    }

    @Override
    public Optional<String> contradiction(Resource earlier) {
        if (!earlier.id().equals(id())) {
            return Optional.empty();
        }
        return group.contradiction(earlier)
                .or(() -> earlier instanceof GroupWithMembers other
                        ? FieldConflict.only("members", other.users, users)
                        : Optional.empty());
    }

    @Override
    public Optional<Resource> beside(Resource other) {
        if (other instanceof UserResource user) {
            Set<String> named = new TreeSet<>(joining.getOrDefault(user.name(), Set.of()));
            Stream.concat(user.groups().stream(), Stream.ofNullable(user.group()))
                    .filter(one -> one.equals(name()) || Ident.of(one).name() == null)
                    .forEach(named::add);
            Map<String, Set<String>> all = new HashMap<>(joining);
            return named.isEmpty() || named.equals(all.put(user.name(), named))
                    ? Optional.empty()
                    : Optional.of(new GroupWithMembers(group, users, all));
        }
        return group.beside(other).map(both -> new GroupWithMembers((GroupResource) both, users, joining));
    }

    @Override
    public Work work(Facts facts, boolean force) {
        Parts parts = new Parts(facts, force).add("", group);
        Set<String> now = new TreeSet<>(now(facts));
        Set<String> then = then(facts);
        Map<Fact<?, ?>, Object> predicted = new HashMap<>();
        moving(facts)
                .forEach(user -> predicted.putAll(UsersSource.known(
                        user, facts, is -> then.contains(user) ? is.withGroup(name()) : is.withoutGroup(name()))));
        MembersSource.Members before = facts.get(MembersSource.ALL);
        MembersSource.Members after = before.exactly(name(), then);
        predicted.put(MembersSource.ALL, after);
        String leading = String.join(",", new TreeSet<>(after.administrators(name())));
        if (!before.administrators(name()).equals(after.administrators(name()))) {
            parts.step(
                    true,
                    StepChange.of("administrators", String.join(",", before.administrators(name())), leading),
                    Operation.of(
                            Messages.text("GroupWithMembers.setAdministrators", name()),
                            Sh.words(List.of("gpasswd", "-A", leading, "--", name())) + "\n"),
                    predicted);
        }
        return parts.step(
                        !now.equals(then) || !before.of(name()).equals(then),
                        StepChange.of("members", now.isEmpty() ? null : String.join(",", now), String.join(",", then))
                                .ofItems(now, then),
                        Operation.of(
                                Messages.text("GroupWithMembers.set", name()),
                                Sh.words(List.of("gpasswd", "-M", String.join(",", then), "--", name())) + "\n"),
                        predicted)
                .plan();
    }

    private Set<String> now(Facts facts) {
        MembersSource.Members all = facts.get(MembersSource.ALL);
        Set<String> now = new TreeSet<>(all.of(name()));
        all.hidden().getOrDefault(name(), Set.of()).stream()
                .filter(user -> !users.contains(user))
                .forEach(now::add);
        return now;
    }

    private Set<String> then(Facts facts) {
        Set<String> then = new TreeSet<>(users);
        then.removeIf(user -> {
            UserAccount is = facts.get(UsersSource.of(user, false));
            return is.exists()
                    ? is.group() != null && is.group().is(name())
                    : joining.getOrDefault(user, Set.of()).contains(name());
        });
        now(facts).stream().filter(user -> isDeclared(user, facts)).forEach(then::add);
        ownLogin(facts).ifPresent(then::add);
        return then;
    }

    /** The users who join or leave. */
    private Stream<String> moving(Facts facts) {
        Set<String> now = now(facts);
        Set<String> then = then(facts);
        return Stream.concat(then.stream(), now.stream()).filter(user -> now.contains(user) != then.contains(user));
    }

    private boolean isDeclared(String user, Facts facts) {
        Ident own = new Ident(name(), facts.get(GroupsSource.of(name())).gid());
        return users.contains(user)
                || joining.getOrDefault(user, Set.of()).stream().anyMatch(own::is);
    }

    /** The user with which suil is logged in, if only that keeps it in the group. */
    private Optional<String> ownLogin(Facts facts) {
        return MembershipRemoval.isForLogin(name())
                ? Optional.of(facts.get(SuilLogin.FACT).user())
                        .filter(user -> now(facts).contains(user) && !isDeclared(user, facts))
                : Optional.empty();
    }

    private List<String> withPrimaryGroup(Facts facts) {
        Long gid = facts.get(GroupsSource.of(name())).gid();
        return facts.get(LocalUsers.ALL).stream()
                .filter(user -> gid != null && gid.equals(user.get("gid")))
                .map(user -> String.valueOf(user.get("name")))
                .toList();
    }

    @Override
    public List<AccessChange> access(Facts facts, Work work) {
        List<String> primary = withPrimaryGroup(facts);
        return moving(facts)
                .filter(user -> !primary.contains(user))
                .map(user -> AccessChange.of(
                        now(facts).contains(user) ? Effect.ENDS : Effect.BEGINS, Way.GROUP, user, name()))
                .toList();
    }

    /** Names those who stay in the group although the data does not say so. */
    @Override
    public List<String> warnings(Facts facts) {
        if (!reads().stream().allMatch(facts::has)) {
            return List.of();
        }
        return Stream.concat(
                        ownLogin(facts).stream().map(user -> Messages.text("GroupWithMembers.ownLogin", user)),
                        withPrimaryGroup(facts).stream()
                                .filter(user -> !user.equals(name()) && !isDeclared(user, facts))
                                .map(user -> Messages.text("GroupWithMembers.primary", user)))
                .toList();
    }

    @Override
    public Optional<UnreadableFields> unreadableFields() {
        return group.unreadableFields();
    }

    @Override
    public StepRole role() {
        return StepRole.NAMED;
    }
}
