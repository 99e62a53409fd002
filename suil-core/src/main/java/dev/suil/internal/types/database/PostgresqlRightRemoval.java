package dev.suil.internal.types.database;

import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Takes back the password, one attribute or one membership that suil gave a role.
 *
 * @param field the name of the field of {@link PostgresqlUserType}
 * @param value the attribute or the other role; empty for the password
 */
public record PostgresqlRightRemoval(PostgresqlRoleRemoval of, String field, String value)
        implements DatabaseObject, Grant {

    static final String PASSWORD = "password";
    static final String ATTRIBUTES = "attributes";
    static final String MEMBER_OF = "member_of";

    Claim claim(boolean revoked) {
        List<String> arguments = List.of(of.server().instance(), of.role(), field, value);
        return DatabaseObject.part(what(), of.id(), new Removal("postgresql right", arguments, false, revoked));
    }

    /** For a resource that has the complete list of a field. */
    static Claim exact(ResourceId role, String field) {
        return DatabaseObject.part(field, role, Removal.CLEARED);
    }

    private String what() {
        return what(field, value);
    }

    /** How plans name a right. */
    static String what(String field, String value) {
        return switch (field) {
            case ATTRIBUTES -> "attribute " + value;
            case MEMBER_OF -> "membership in " + value;
            default -> field;
        };
    }

    private boolean isLogin() {
        return field.equals(ATTRIBUTES) && value.equals("login");
    }

    @Override
    public Fact<Question, Entry> fact() {
        return of.fact();
    }

    /** A new role can log in by default. So that note is empty only if there is no role yet. */
    @Override
    public Optional<String> note(Facts facts) {
        Entry is = entry(facts);
        if (field.equals(PASSWORD)) {
            return DatabaseObject.passwordMark(is);
        } else if (is.all(field).contains(value)) {
            return Optional.of("yes");
        }
        return isLogin() && is.exists() && !PostgresqlRoleRemoval.isClosed(is) ? Optional.of("no") : Optional.empty();
    }

    @Override
    public boolean exists(Facts facts) {
        return note(facts).filter(note -> !note.equals("no")).isPresent();
    }

    @Override
    public String left(String earlier, Facts facts) {
        return field.equals(PASSWORD) ? note(facts).orElse("") : "";
    }

    @Override
    public Set<Fact<?, ?>> readsToPrune() {
        return of.readsToPrune();
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        Entry is = entry(facts);
        of.checkChangeable(past, facts);
        if (isLogin() && past.created()) {
            return Verdict.DONE;
        } else if (field.equals(PASSWORD) && DatabaseObject.isOtherPassword(is, of.id(), past)) {
            return Verdict.unproven(Messages.text("FileRemoval.changed"));
        }
        String role = of.server().identifier(of.role());
        String sql = switch (field) {
            case ATTRIBUTES -> "ALTER ROLE " + role + " NO" + attribute();
            case MEMBER_OF -> "REVOKE " + of.server().identifier(value) + " FROM " + role;
            default -> "ALTER ROLE " + role + " PASSWORD NULL";
        };
        Entry then =
                field.equals(PASSWORD) ? is.with("digest", Set.of()).with("salt", Set.of()) : is.without(field, value);
        Work plan = revoking(what(), of.role(), sql + ";\n", then);
        return Verdict.remove(isLogin() ? plan.withRisk(DatabaseEdit.accessEnds(what(), of.id())) : plan);
    }

    private String attribute() {
        if (!value.matches("[a-z]+")) {
            throw new PlanException(Messages.text("Removables.unknown"));
        }
        return value.toUpperCase(Locale.ROOT);
    }

    /** The role itself is listed for its login. */
    @Override
    public boolean givesAccess() {
        return !isLogin();
    }

    @Override
    public List<Claim> inside() {
        List<Claim> inside = new ArrayList<>(List.of(Claim.of(of.id()), exact(of.id(), field)));
        if (field.equals(MEMBER_OF)) {
            inside.add(Claim.of(of.server().id("user", value)));
        }
        return inside;
    }

    /** No item removes a password. */
    @Override
    public List<String> endedBy(Facts facts) {
        boolean login = field.equals(ATTRIBUTES) && entry(facts).all(ATTRIBUTES).contains("login");
        return field.equals(PASSWORD)
                ? List.of()
                : List.of(of.item().yaml(field, login ? "[login]" : "[]").toString());
    }
}
