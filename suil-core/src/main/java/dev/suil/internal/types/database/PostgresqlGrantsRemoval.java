package dev.suil.internal.types.database;

import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.database.DatabaseEntries.Entry;
import dev.suil.internal.types.database.DatabaseEntries.Question;
import dev.suil.internal.types.removal.Grant;
import dev.suil.internal.types.removal.ItemText;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Removal;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Revokes the privileges that suil gave a role in one database. Those that it had before stay, and so do those that
 * are not part of the level.
 *
 * <p>A note is {@code all LEVEL} if the role has exactly that level, and otherwise the marks of the privileges that it
 * has: see {@code held-privileges.sql}.
 */
public record PostgresqlGrantsRemoval(PostgresqlRoleRemoval of, String database, String level)
        implements DatabaseObject, Grant {

    private static final String ALL = "all ";

    Claim claim(boolean revoked) {
        List<String> arguments = List.of(of.server().instance(), of.role(), database, level);
        Removal removal = new Removal("postgresql privileges", arguments, false, revoked);
        return DatabaseObject.part(what(), of.id(), level.equals("none") ? Removal.CLEARED : removal);
    }

    private String what() {
        return "privileges in " + database;
    }

    private PostgresqlPrivileges privileges() {
        return new PostgresqlPrivileges(of.server(), of.role(), database, level);
    }

    @Override
    public Fact<Question, Entry> fact() {
        return privileges().fact();
    }

    @Override
    public Optional<String> note(Facts facts) {
        Entry is = entry(facts);
        if (is.all("holds").isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(is.get("missing").isEmpty() ? ALL + level : String.join(" ", is.all("held")));
    }

    @Override
    public Set<Fact<?, ?>> readsToPrune() {
        Set<Fact<?, ?>> reads = new HashSet<>(of.readsToPrune());
        reads.add(privileges().held());
        return reads;
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        of.checkChangeable(past, facts);
        Entry held = facts.get(privileges().held());
        Set<String> spared = spared(Objects.requireNonNullElse(past.found(), ""), held.all("held"));
        Entry then = entry(facts)
                .with("missing", Set.of("some"))
                .with("held", spared)
                .with("holds", spared.isEmpty() ? Set.of() : Set.of("some"));
        Work plan = revoking(what(), of.role(), privileges().revokeExcept(spared), then);
        Map<Fact<?, ?>, Object> predicted = Map.of(fact(), then, privileges().held(), held.with("held", spared));
        return new Verdict(
                spared.equals(held.all("held"))
                        ? Work.nothing()
                        : new Work(plan.changes(), plan.operations(), predicted),
                spared.isEmpty() ? null : Messages.text("DatabaseThing.otherRights"));
    }

    private static Set<String> spared(String found, Set<String> held) {
        Set<String> spared = new TreeSet<>(held);
        if (!found.startsWith(ALL)) {
            spared.retainAll(new HashSet<>(List.of(found.split(" "))));
            return spared;
        }
        String words = switch (found.substring(ALL.length())) {
            case "read" -> "CONNECT, USAGE, SELECT";
            case "write" -> "CONNECT, USAGE, SELECT, INSERT, UPDATE, DELETE";
            default -> found.substring(ALL.length());
        };
        spared.removeIf(mark -> !(" " + words).contains(" " + mark.substring(0, 2)));
        return spared;
    }

    @Override
    public List<Claim> inside() {
        return List.of(Claim.of(of.id()), Claim.of(of.server().id("database", database)));
    }

    @Override
    public List<String> endedBy(Facts facts) {
        return List.of(of.item()
                .yaml("privileges", "{" + ItemText.quoted(database) + ": none}")
                .toString());
    }
}
