package dev.suil.internal.types.database;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.database.DatabaseEntries.Entry;
import dev.suil.internal.types.database.DatabaseEntries.Question;
import dev.suil.internal.types.database.DatabaseEntries.Server;
import dev.suil.internal.types.removal.Account;
import dev.suil.internal.types.removal.ItemText;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Closes a user that suil created. It is not dropped, because views and triggers may run in its name. Its password
 * field marks it, so that {@link MariadbUserType} opens it again.
 *
 * @param name with its host
 */
public record MariadbUserRemoval(String name) implements DatabaseObject, Account {

    /** Has the form of a hash, but no password is known for it. Servers store this, so it must not change. */
    private static final String MARK = "*" + "C105ED00".repeat(5);

    static boolean isClosed(Entry user) {
        return user.get("digest").equals(Bytes.of(MARK).sha256());
    }

    /** Whether suil itself connects as this user. */
    static boolean isOwn(Entry user) {
        return !user.all("own").isEmpty();
    }

    ResourceId id() {
        return DatabaseServer.MARIADB.id("user", name);
    }

    String quoted() {
        return MariadbUserType.quoted(name);
    }

    @Override
    public Fact<Question, Entry> fact() {
        return MariadbUserType.fact(name);
    }

    @Override
    public Optional<String> note(Facts facts) {
        Entry is = entry(facts);
        return is.exists() ? Optional.of(isClosed(is) ? CLOSED : "open") : Optional.empty();
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        Entry is = entry(facts);
        String stays = Messages.text("MariadbUserRemoval.stays");
        if (!past.created() && !CLOSED.equals(past.found())) {
            return Verdict.keep(Messages.text("Leftovers.asFound"));
        } else if (isOwn(is)) {
            return Verdict.keep(Messages.text("SuilLogin.needed"));
        } else if (isClosed(is)) {
            return Verdict.keep(stays);
        }
        String sql = lock() + endSessions();
        return new Verdict(
                new Work(
                        List.of(StepChange.of("user", "open", CLOSED)),
                        List.of(DatabaseServer.MARIADB.operation(Messages.text("MariadbUserRemoval.close", name), sql)),
                        Map.of(fact(), locked(is))),
                stays);
    }

    String lock() {
        return "ALTER USER " + quoted() + " IDENTIFIED BY PASSWORD '" + MARK + "' /*M!100402 ACCOUNT LOCK */;\n";
    }

    static Entry locked(Entry is) {
        return DatabasePassword.stored(is, MARK)
                .with("plugin", Set.of(MariadbUserType.NATIVE))
                .with("also", Set.of());
    }

    /** Whether it has no login or is about to be closed, and no declared account could use its rights. */
    boolean isLeftBehind(Past past, Facts facts) {
        String sameUser = id().toString().substring(0, id().toString().lastIndexOf('@') + 1);
        return (logins(facts).isEmpty() || past.going().contains(id().toString()))
                && past.declared().stream()
                        .noneMatch(key ->
                                key.startsWith(sameUser) && MariadbHost.of(name).covers(MariadbHost.of(key)));
    }

    String endSessions() {
        int at = name.lastIndexOf('@');
        return "SET @name = " + DatabaseServer.MARIADB.literal(name.substring(0, at))
                + ", @host = " + DatabaseServer.MARIADB.literal(name.substring(at + 1))
                + ", @mark = '" + MARK + "';\n" + Bundled.text(MariadbUserRemoval.class, "end-sessions.sql");
    }

    @Override
    public boolean givesAccess(Facts facts) {
        return facts.get(fact()).server() != Server.MISSING && !isClosed(facts.get(fact()));
    }

    ItemText item() {
        return ItemText.of("mariadb_user", name);
    }

    @Override
    public List<String> logins(Facts facts) {
        Entry is = entry(facts);
        String plugin = is.get("plugin");
        List<String> logins = new ArrayList<>();
        if (MariadbPasswordRemoval.mark(is).isPresent()) {
            logins.add(Messages.text("UserLogins.password"));
        } else if (is.all("digest").isEmpty() && !plugin.equals(MariadbUserType.SOCKET)) {
            logins.add(Messages.text("MariadbUserRemoval.noPassword", plugin));
        }
        if (MariadbPasswordRemoval.hasSocket(is)) {
            logins.add(Messages.text("MariadbUserRemoval.socket"));
        }
        return logins;
    }

    @Override
    public List<String> endedBy(Facts facts) {
        return isOwn(entry(facts)) ? List.of() : List.of(item().absent());
    }
}
