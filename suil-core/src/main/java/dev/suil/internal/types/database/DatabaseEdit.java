package dev.suil.internal.types.database;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepChange.Aspect;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.database.DatabaseEntries.Entry;
import dev.suil.internal.types.database.DatabaseEntries.Question;
import dev.suil.internal.types.database.DatabaseEntries.Server;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.removal.Account;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Need;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType.BadResource;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Collects the differences for a database or database user, and the SQL that resolves them in one operation. Use an
 * instance only once.
 */
final class DatabaseEdit {

    private final String what;
    private final String name;
    private final Fact<Question, Entry> fact;
    private final Entry before;
    private final boolean force;
    private final List<StepChange> changes = new ArrayList<>();
    private final List<Message> risks = new ArrayList<>();
    private final StringBuilder sql = new StringBuilder();
    private Entry then;

    /** @param what {@code user}, {@code role} or {@code database} */
    DatabaseEdit(String what, String name, Fact<Question, Entry> fact, Facts facts, boolean force) {
        this.what = what;
        this.name = name;
        this.fact = fact;
        this.before = facts.get(fact);
        this.force = force;
        this.then = before;
    }

    /** The fact that answers {@code query}: see {@link Question}. */
    static Fact<Question, Entry> fact(String about, DatabaseServer server, @Nullable String database, String query) {
        return new Fact<>(DatabaseEntries.INSTANCE, new Question(about, server, database, query));
    }

    /**
     * Checks the name of a user or a database. PostgreSQL would truncate a longer name, and then change the wrong
     * object.
     */
    static void checkName(String what, String name, int bytes) {
        if (name.getBytes(StandardCharsets.UTF_8).length > bytes || name.chars().anyMatch(Character::isISOControl)) {
            throw new BadResource(Messages.text("DatabaseEdit.invalidName", name, what, bytes));
        }
    }

    /** Requires the server to respond. */
    static Need answers(Fact<Question, Entry> fact) {
        return new Need(
                Set.of(fact),
                facts -> facts.get(fact).server() == Server.ANSWERS,
                Messages.text("DatabaseEdit.serverDown", fact.key().server()),
                changed -> false);
    }

    /** Requires a PostgreSQL server to accept changes. */
    static Need writable(DatabaseServer server) {
        return Need.of(standby(server), standby -> !standby.exists(), Messages.text("DatabaseEdit.standby", server));
    }

    /** Exists if a PostgreSQL server accepts no changes. */
    static Fact<Question, Entry> standby(DatabaseServer server) {
        return fact(
                Messages.text("DatabaseEdit.recovery"),
                server,
                null,
                "SELECT 'name', 'standby' WHERE pg_is_in_recovery()");
    }

    /** The risk of taking a right away. */
    static Message accessEnds(String right, ResourceId user) {
        return Message.of("Removing.accessEnds", right + " of " + user);
    }

    /** Requires {@code object}, the subject of {@code fact}, to exist. */
    static Need exists(Fact<Question, Entry> fact, String object) {
        return Need.of(
                        fact,
                        entry -> entry.server() != Server.ANSWERS || entry.exists(),
                        Messages.text("DatabaseEdit.notThere", object))
                // A port, a cluster and the default can all mean the same server.
                .orBroughtBy(changed -> changed.key() instanceof Question other
                        && other.about().equals(fact.key().about())
                        && !other.server().equals(fact.key().server()));
    }

    /**
     * Creates the user or database if it does not exist.
     *
     * @param statement a complete statement ending in a semicolon, like all statements here; must do nothing if the
     *     user or database exists
     */
    void create(String statement) {
        StepChange change = StepChange.of(Aspect.CREATION, what, presence(), Check.presence(true));
        step(!before.exists(), change, statement, before.exists() ? then : then.with("name", List.of(name)));
    }

    /** Opens a user that pruning has closed. */
    void reopen(String statement, UnaryOperator<Entry> change) {
        step(true, StepChange.of(what, Account.CLOSED, "open"), statement, change.apply(then));
    }

    /** Closes a user, as pruning does. */
    void lock(Message state, String statement, UnaryOperator<Entry> change) {
        step(true, StepChange.of(what, "open", state), statement, change.apply(then));
    }

    /** Sets all values with the name {@code field}. */
    void set(String field, Collection<String> wanted, String statement) {
        Set<String> is = then.all(field);
        StepChange change =
                StepChange.of(field, list(is), list(new TreeSet<>(wanted))).ofItems(is, new TreeSet<>(wanted));
        step(!is.equals(Set.copyOf(wanted)), change, statement, then.with(field, wanted));
    }

    private static @Nullable String list(Set<String> values) {
        return values.isEmpty() ? null : String.join(", ", values);
    }

    /** Stores the hash of a new password. */
    void password(String hash, String statement) {
        String is = before.get("digest").isEmpty() ? null : "another";
        step(
                true,
                StepChange.of("password", is, Message.of("Change.asDeclared")),
                statement,
                DatabasePassword.stored(then, hash));
    }

    /** Notes what the statements do that cannot be taken back. */
    void risk(Message risk) {
        risks.add(risk);
    }

    private void step(boolean differs, StepChange change, String statement, Entry changed) {
        if (differs) {
            changes.add(change);
        }
        if (differs || force) {
            sql.append(statement.isEmpty() ? "" : statement.strip() + "\n");
            then = changed;
        }
    }

    /** The plan that removes the user or database if it exists. */
    Work remove(String statement) {
        Message is = Message.of("DatabaseEdit.inServer", presence(), server());
        step(mayExist(), StepChange.of(Aspect.REMOVAL, what, is, Check.presence(false)), statement, Entry.ABSENT);
        return plan("remove ", "", "");
    }

    /** The plan that removes a database. */
    Work remove(DatabaseRemoval removal) {
        if (!removal.removeData() && !before.all("table").isEmpty()) {
            throw new PlanException(Messages.text("DatabaseEdit.notEmpty", before.get("table")));
        } else if (mayExist()) {
            risks.addAll(removal.risks(name, server()));
        }
        return remove("DROP DATABASE IF EXISTS " + fact.key().server().identifier(name) + ";");
    }

    Work plan() {
        return plan("", "");
    }

    /**
     * The plan that creates or changes the user or database.
     *
     * @param first SQL that runs before all statements
     * @param last SQL that runs after them
     */
    Work plan(String first, String last) {
        return plan(before.exists() ? "change " : "add ", first, last);
    }

    private Work plan(String verb, String first, String last) {
        return sql.isEmpty()
                ? Work.nothing()
                : new Work(
                        changes,
                        List.of(fact.key().server().operation(verb + what + " " + name, first + sql + last)),
                        Map.of(fact, then),
                        false,
                        risks);
    }

    private boolean mayExist() {
        return before.exists() || before.server() == Server.UNKNOWN;
    }

    private CharSequence server() {
        return fact.key().server().shown(before.get("server"));
    }

    private CharSequence presence() {
        return before.server() == Server.UNKNOWN ? Message.of("Change.unknown") : Check.presence(before.exists());
    }
}
