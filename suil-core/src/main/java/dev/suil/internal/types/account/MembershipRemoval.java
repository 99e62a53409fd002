package dev.suil.internal.types.account;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.Ident;
import dev.suil.internal.types.removal.Grant;
import dev.suil.internal.types.removal.ItemText;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.SuilLogin;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import dev.suil.resource.Sh;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Takes a user out of a group into which suil put it.
 *
 * @param isOfService whether the user is the account of a service, and a leftover too
 */
public record MembershipRemoval(String user, String group, boolean isOfService) implements Grant {

    /** The usual names of the groups that may use sudo or SSH. */
    private static final String FOR_LOGIN = ".*(sudo|wheel|admin|ssh).*";

    public MembershipRemoval(String user, String group) {
        this(user, group, false);
    }

    static Claim claim(String user, String group) {
        return Claim.thing("membership of", Claim.user(user) + " in " + group, Removal.of("membership", user, group));
    }

    static boolean isForLogin(String group) {
        return group.matches(FOR_LOGIN);
    }

    /** For a resource that removes the user from all other groups. */
    static Claim exact(String user) {
        return Claim.thing("groups of", user, Removal.CLEARED);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = new HashSet<>(GroupNames.reads(group));
        reads.add(UsersSource.of(user, false));
        return reads;
    }

    @Override
    public Optional<String> note(Facts facts) {
        return facts.get(UsersSource.of(user, false)).groups().contains(GroupNames.of(group, facts))
                ? Optional.of("member")
                : Optional.empty();
    }

    @Override
    public Optional<String> identity(Facts facts) {
        return Optional.of(claim(user, GroupNames.of(group, facts)).toString());
    }

    @Override
    public Removable pinned(Facts facts) {
        return new MembershipRemoval(
                user,
                GroupNames.of(group, facts),
                new UserRemoval(user).pinned(facts).service());
    }

    @Override
    public Set<Fact<?, ?>> readsToPrune() {
        return Set.of(SuilLogin.FACT);
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        boolean declared = past.declared().contains(Claim.user(user).toString());
        String named = GroupNames.of(group, facts);
        if (SuilLogin.is(user, facts) && (!declared || isForLogin(named))) {
            return SuilLogin.refusal();
        }
        Ident primary = facts.get(UsersSource.of(user, false)).group();
        if (declared
                && primary != null
                && primary.is(named)
                && !past.declared().contains("group of " + Claim.user(user))) {
            return Verdict.keep(Messages.text("MembershipRemoval.primary", user));
        }
        return Verdict.remove(new Work(
                List.of(StepChange.of("group", named, null)),
                List.of(Operation.of(
                        Messages.text("MembershipRemoval.remove", user, named),
                        Sh.words(List.of("gpasswd", "-d", user, named)) + "\n")),
                UsersSource.known(user, facts, is -> is.withoutGroup(named))));
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(new UserRemoval(user, isOfService).account());
    }

    @Override
    public boolean givesAccess() {
        return !isOfService;
    }

    @Override
    public List<Claim> inside() {
        return List.of(Claim.user(user), Claim.group(group), exact(user), GroupWithMembers.exact(group));
    }

    @Override
    public List<String> endedBy(Facts facts) {
        return List.of(ItemText.of("user", user).yaml("groups_exact", "yes").toString());
    }
}
