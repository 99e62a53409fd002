package dev.suil.internal.types.database;

import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.database.DatabaseEntries.Entry;
import dev.suil.internal.types.database.DatabaseEntries.Question;
import dev.suil.internal.types.removal.Grant;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Removal;
import dev.suil.resource.ResourceId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Revokes the privileges that suil gave a user on one database or table. Those that the user always had stay, and so
 * do those that others added.
 *
 * @param level the name of the privileges in an entry, such as {@code privileges on `shop`.*}
 * @param declared the privileges, separated by commas
 */
public record MariadbGrantsRemoval(MariadbUserRemoval of, String level, String declared)
        implements DatabaseObject, Grant {

    Claim claim(boolean revoked) {
        return DatabaseObject.part(
                level, of.id(), new Removal("mariadb privileges", List.of(of.name(), level, declared), false, revoked));
    }

    /** For a resource that revokes all other privileges. */
    static Claim exact(ResourceId user) {
        return DatabaseObject.part("privileges", user, Removal.CLEARED);
    }

    @Override
    public Fact<Question, Entry> fact() {
        return of.fact();
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(fact(), MariadbDefiners.fact(of.name()));
    }

    @Override
    public Optional<String> note(Facts facts) {
        Set<String> held = entry(facts).all(level);
        // Nobody has the rights of a closed account, so whoever opens it gives them.
        String usable = MariadbUserRemoval.isClosed(entry(facts)) ? "USAGE" : String.join(", ", held);
        return held.isEmpty() ? Optional.empty() : Optional.of(usable);
    }

    /** The privileges that every version of the data had. One that suil took away and gave again is suil's. */
    @Override
    public String left(String earlier, Facts facts) {
        Set<String> always = MariadbGrants.words(declared);
        if (!earlier.isEmpty()) {
            always = common(MariadbGrants.words(earlier), always);
        }
        return always.isEmpty() ? "USAGE" : String.join(", ", always);
    }

    private static Set<String> common(Set<String> one, Set<String> other) {
        return Stream.concat(one.stream(), other.stream())
                .filter(word -> MariadbPrivileges.includes(one, word) && MariadbPrivileges.includes(other, word))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        Entry is = entry(facts);
        if (MariadbUserRemoval.isOwn(is)) {
            return Verdict.keep(Messages.text("SuilLogin.needed"));
        }
        Optional<CharSequence> defined = MariadbDefiners.of(of.name(), facts);
        if (defined.isPresent() && of.isLeftBehind(past, facts)) {
            return Verdict.keep(Messages.text("MariadbDefiners.needed", defined.get()));
        }
        Set<String> held = is.all(level);
        Set<String> given = MariadbGrants.words(declared);
        Set<String> found = MariadbGrants.words(Objects.requireNonNullElse(past.found(), ""));
        Set<String> then = common(held, common(found, MariadbGrants.words(left(past.left(), facts))));
        held.stream().filter(word -> !MariadbPrivileges.includes(given, word)).forEach(then::add);
        boolean same = held.stream().allMatch(word -> MariadbPrivileges.includes(then, word));
        String sql = MariadbPrivileges.change(level, of.quoted(), held, then);
        Work revoke = revoking(level, of.name(), sql, is.with(level, then));
        Work shown = defined.map(objects -> revoke.withRisk(Message.of("MariadbDefiners.revoked", objects, of.name())))
                .orElse(revoke);
        return new Verdict(
                same ? Work.nothing() : shown, then.isEmpty() ? null : Messages.text("DatabaseThing.otherRights"));
    }

    @Override
    public boolean givesAccess(Facts facts) {
        return facts.get(fact()).server() != DatabaseEntries.Server.ANSWERS
                || !of.logins(facts).isEmpty();
    }

    @Override
    public List<Claim> inside() {
        return List.of(Claim.of(of.id()), exact(of.id()));
    }

    @Override
    public List<String> endedBy(Facts facts) {
        return List.of(of.item().yaml("privileges", "{}").toString());
    }
}
