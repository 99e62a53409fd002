package dev.suil.internal.types.database;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.database.DatabaseEntries.Entry;
import dev.suil.internal.types.database.DatabaseEntries.Question;
import dev.suil.internal.types.database.DatabaseEntries.Server;
import dev.suil.internal.types.removal.Account;
import dev.suil.internal.types.removal.ItemText;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Removal;
import dev.suil.resource.ResourceId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Closes a role that suil created. It is not dropped, because it may own tables. Its comment marks it, so that {@link
 * PostgresqlUserType} opens it again.
 */
public record PostgresqlRoleRemoval(DatabaseServer server, String role) implements DatabaseObject, Account {

    /** Runs a COMMENT with an expression of the old comment. */
    private static final String COMMENT = """
            SELECT format('COMMENT ON ROLE %%I IS %%L', rolname, %s)
              FROM pg_roles, LATERAL (SELECT regexp_replace(coalesce(shobj_description(oid, 'pg_authid'), ''),
                '^closed by suil(: |$)', '') AS rest) AS comment WHERE rolname = %s \\gexec
            """;

    private static final String DECLARED = "postgresql role";

    /** Tells the leftovers that a role of this name is declared, and how its server is named. */
    static Claim declared(DatabaseServer server, String role) {
        return Claim.thing(DECLARED, role + "\t" + server.instance(), Removal.NONE);
    }

    /** The SQL that removes the mark. */
    static String unmark(DatabaseServer server, String role) {
        return COMMENT.formatted("rest", server.literal(role));
    }

    static boolean isClosed(Entry role) {
        return !role.all(CLOSED).isEmpty();
    }

    ResourceId id() {
        return server.id("user", role);
    }

    @Override
    public Fact<Question, Entry> fact() {
        return PostgresqlUserType.fact(server, role);
    }

    @Override
    public Optional<String> note(Facts facts) {
        Entry is = entry(facts);
        return is.exists() ? Optional.of(isClosed(is) ? CLOSED : "open") : Optional.empty();
    }

    @Override
    public Set<Fact<?, ?>> readsToPrune() {
        return Set.of(fact(), DatabaseEdit.standby(server));
    }

    /** Fails if the role and its rights must stay as they are. */
    void checkChangeable(Past past, Facts facts) {
        if (facts.get(DatabaseEdit.standby(server)).exists()) {
            throw new PlanException(Messages.text("DatabaseEdit.standby", server));
        }
        String start = DECLARED + " " + role + "\t";
        String port = entry(facts).get("server");
        if (!past.declared().contains(id().toString())
                && past.declared().stream()
                        .anyMatch(key -> key.startsWith(start) && mayBeHere(key.substring(start.length()), port))) {
            throw new PlanException(Messages.text("PostgresqlRoleRemoval.otherName"));
        }
    }

    /** A port, a cluster and the default can all mean the same server. */
    private boolean mayBeHere(String instance, String port) {
        if (instance.matches("[0-9]+")) {
            return instance.equals(port);
        }
        return !instance.contains("/") || !server.instance().contains("/");
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        Entry is = entry(facts);
        String stays = Messages.text("PostgresqlRoleRemoval.stays");
        if (!past.created() && !CLOSED.equals(past.found())) {
            return Verdict.keep(Messages.text("Leftovers.asFound"));
        } else if (isClosed(is)
                && !is.all("attributes").contains("login")
                && is.all("digest").isEmpty()) {
            return Verdict.keep(stays);
        }
        checkChangeable(past, facts);
        // The mark is last, so a run that fails before it is repeated.
        String sql = "ALTER ROLE " + server.identifier(role) + " NOLOGIN PASSWORD NULL;\n"
                + "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE usename = "
                + server.literal(role) + ";\n"
                + COMMENT.formatted("concat_ws(': ', 'closed by suil', nullif(rest, ''))", server.literal(role));
        Entry then = is.without("attributes", "login")
                .with("digest", Set.of())
                .with("salt", Set.of())
                .with(CLOSED, Set.of("yes"));
        return new Verdict(
                new Work(
                        List.of(StepChange.of("role", "open", CLOSED)),
                        List.of(server.operation(Messages.text("PostgresqlRoleRemoval.close", role), sql)),
                        Map.of(fact(), then)),
                stays);
    }

    @Override
    public boolean givesAccess(Facts facts) {
        return facts.get(fact()).server() != Server.MISSING && !isClosed(facts.get(fact()));
    }

    ItemText item() {
        ItemText item = ItemText.of("postgresql_user", role);
        String instance = server.instance();
        if (instance.isEmpty()) {
            return item;
        }
        return instance.contains("/") ? item.text("cluster", instance) : item.yaml("port", instance);
    }

    @Override
    public List<String> logins(Facts facts) {
        Entry is = entry(facts);
        if (!is.all(PostgresqlRightRemoval.ATTRIBUTES).contains("login")) {
            return List.of();
        }
        return List.of(
                is.all("digest").isEmpty()
                        ? Messages.text("PostgresqlRoleRemoval.noPassword")
                        : Messages.text("UserLogins.password"));
    }

    /** A role that owns something cannot be dropped. */
    @Override
    public List<String> endedBy(Facts facts) {
        if (role.equals(PostgresqlUserType.ADMINISTRATOR)) {
            return List.of();
        }
        return List.of(
                entry(facts).all("owner in").isEmpty()
                        ? item().absent()
                        : item().yaml(PostgresqlRightRemoval.ATTRIBUTES, "[]").toString());
    }
}
