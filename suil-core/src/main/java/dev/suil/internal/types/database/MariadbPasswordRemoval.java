package dev.suil.internal.types.database;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.database.DatabaseEntries.Entry;
import dev.suil.internal.types.database.DatabaseEntries.Question;
import dev.suil.internal.types.removal.Grant;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Removal;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Takes back a password that suil set. The old one does not return. */
public record MariadbPasswordRemoval(MariadbUserRemoval of) implements DatabaseObject, Grant {

    /** What the server itself stores for a user without a valid password. */
    private static final String INVALID = "invalid";

    Claim claim(boolean revoked) {
        return DatabaseObject.part(
                "password", of.id(), new Removal("mariadb password", List.of(of.name()), false, revoked));
    }

    @Override
    public Fact<Question, Entry> fact() {
        return of.fact();
    }

    static boolean hasSocket(Entry user) {
        return user.get("plugin").equals(MariadbUserType.SOCKET)
                || !user.all("also").isEmpty();
    }

    /** Empty if no password is valid. */
    static Optional<String> mark(Entry user) {
        return MariadbUserRemoval.isClosed(user)
                        || user.get("digest").equals(Bytes.of(INVALID).sha256())
                ? Optional.empty()
                : DatabaseObject.passwordMark(user);
    }

    /** Empty if the user is like a new one without a password, whom the Linux user of that name can use. */
    @Override
    public Optional<String> note(Facts facts) {
        Entry is = entry(facts);
        boolean likeNew = !is.exists() || MariadbUserRemoval.isClosed(is) || hasSocket(is);
        return mark(is).or(() -> likeNew ? Optional.empty() : Optional.of("none"));
    }

    @Override
    public boolean exists(Facts facts) {
        return mark(entry(facts)).isPresent();
    }

    @Override
    public String left(String earlier, Facts facts) {
        return mark(entry(facts)).orElse("");
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        Entry is = entry(facts);
        if (MariadbUserRemoval.isOwn(is) && !hasSocket(is)) {
            return Verdict.keep(Messages.text("SuilLogin.needed"));
        } else if (DatabaseObject.isOtherPassword(is, of.id(), past)) {
            return Verdict.unproven(Messages.text("FileRemoval.changed"));
        }
        // An empty password would let everyone in.
        boolean socket = past.created() || hasSocket(is);
        String plugin = socket ? MariadbUserType.SOCKET : MariadbUserType.NATIVE;
        String sql = "ALTER USER " + of.quoted() + " IDENTIFIED VIA " + plugin
                + (socket ? "" : " USING '" + INVALID + "'") + ";\n";
        Entry then = socket ? is.with("digest", Set.of()) : DatabasePassword.stored(is, INVALID);
        return Verdict.remove(revoking("password", of.name(), sql, then.with("plugin", Set.of(plugin))));
    }

    @Override
    public List<Claim> inside() {
        return List.of(Claim.of(of.id()));
    }

    /** No password is known for this hash. */
    @Override
    public List<String> endedBy(Facts facts) {
        return List.of(of.item().text("password", "*" + "0".repeat(40)).toString());
    }
}
