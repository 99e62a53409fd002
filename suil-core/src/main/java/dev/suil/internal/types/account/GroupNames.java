package dev.suil.internal.types.account;

import dev.suil.internal.types.facts.Accounts;
import dev.suil.internal.types.facts.Ident;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.util.Set;
import java.util.stream.Collectors;

/** Translates the groups of the data into those that the host reports. A group has a number, and one or more names. */
final class GroupNames {

    private GroupNames() {}

    /** The facts that {@link #of} needs; none for a name. */
    static Set<Fact<?, ?>> reads(String group) {
        return Ident.of(group).name() == null ? Set.of(Accounts.of(Accounts.Kind.GROUP, group)) : Set.of();
    }

    /** The name of {@code group}. A number stays if no group has it yet. */
    static String of(String group, Facts facts) {
        if (Ident.of(group).name() != null) {
            return group;
        }
        Accounts.Entry entry = facts.get(Accounts.of(Accounts.Kind.GROUP, group));
        return entry.exists() ? entry.name() : group;
    }

    /** {@code group}, or its number if the user has it as the primary group under another name. */
    static String primary(String group, UserAccount user, Facts facts) {
        Fact<Accounts.Key, Accounts.Entry> fact = Accounts.of(Accounts.Kind.GROUP, group);
        Ident is = user.group();
        return is != null
                        && !is.is(group)
                        && facts.has(fact)
                        && is.is(facts.get(fact).id())
                ? facts.get(fact).id()
                : group;
    }

    static Set<String> of(Set<String> groups, Facts facts) {
        return groups.stream().map(group -> of(group, facts)).collect(Collectors.toSet());
    }
}
