package dev.suil.internal.types.database;

import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.database.DatabaseEntries.Entry;
import dev.suil.internal.types.database.DatabaseEntries.Question;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Description;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Removal;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

@Description("A MariaDB user, on the server of the same host. The value is the name and the host from which the user"
        + " connects: `shop@10.0.0.%`. Without a host it is `localhost`.")
public record MariadbUserType(
        String name,

        @Description(
                "The password, or its hash as MariaDB stores it. Never shown. Default for a new user: none is valid, and"
                        + " only the Linux user with the same name can log in.")
        Optional<Bytes> password,

        @Description(
                "All privileges of the user, by database or table: `shop.*: ALL`, or `*.*: PROCESS, RELOAD` for the whole"
                        + " server.")
        Optional<Map<String, String>> privileges,

        @Description(
                value =
                        "Take back a password or right that suil gave as soon as the item no longer has it, also without"
                                + " pruning. Default: no, so it is a leftover.",
                withAbsent = true)
        boolean revoke,

        @Description("Remove the user. Default: no.") boolean absent,

        @Description(
                "The hosts from which the user connects now. This account is then removed, unless it still defines a"
                        + " view, trigger, routine or event.")
        Optional<List<String>> replacedBy)
        implements DatabaseUser {

    private static final DatabaseServer SERVER = DatabaseServer.MARIADB;

    /** The accounts that suil and the server itself use. */
    private static final Set<String> SYSTEM = Set.of("root@localhost", "mariadb.sys@localhost");

    /** Keeps password hashes out of the server log. */
    private static final String NO_LOG = "SET sql_log_off = 1;\n";

    static final String NATIVE = "mysql_native_password";
    static final String SOCKET = "unix_socket";

    /** A user can have several login methods since version 10.4. */
    private static final String QUERY = """
            SELECT 'name', User FROM mysql.user WHERE User = @user@ AND Host = @host@
            UNION ALL SELECT 'plugin', plugin FROM mysql.user WHERE User = @user@ AND Host = @host@
            UNION ALL SELECT 'digest', SHA2(authentication_string, 256) FROM mysql.user
              WHERE User = @user@ AND Host = @host@ AND authentication_string <> '';
            SELECT 'server', @@socket FROM mysql.user WHERE User = @user@ AND Host = @host@
            /*M!100400 UNION ALL SELECT 'also', 'unix_socket' FROM mysql.global_priv
              WHERE User = @user@ AND Host = @host@ AND JSON_SEARCH(Priv, 'one', 'unix_socket') IS NOT NULL */;
            SELECT 'own', 'yes' FROM DUAL WHERE CURRENT_USER() = CONCAT(@user@, '@', @host@);
            SET @suil = IF(EXISTS (SELECT * FROM mysql.user WHERE User = @user@ AND Host = @host@), @grants@, 'DO 0');
            PREPARE suil FROM @suil;
            EXECUTE suil""";

    public MariadbUserType {
        int at = name.lastIndexOf('@');
        name = at < 0 ? name + "@localhost" : name;
        DatabaseEdit.checkName(Messages.text("Check.user"), name, 128);
        password = password.filter(given -> given.size() > 0);
        privileges = privileges.map(MariadbPrivileges::levels);
        if (SYSTEM.contains(name) && (absent || privileges.isPresent() || replacedBy.isPresent())) {
            throw new BadResource(Messages.text("MariadbUserType.systemUser", name));
        }
        if (isUnused(name, replacedBy) && !MariadbHost.of(name).isName()) {
            password = Optional.empty();
            privileges = lendsRights(name, replacedBy) ? privileges : Optional.empty();
        }
    }

    /** MariaDB picks the most specific account, so the clients of a network still use an old account inside it. */
    private static boolean isUnused(String name, Optional<List<String>> replacedBy) {
        return replacedBy
                .filter(hosts -> hosts.stream().noneMatch(host -> new MariadbHost(host).covers(MariadbHost.of(name))))
                .isPresent();
    }

    /** An account for a name is used by the clients at its addresses. If they are unknown, it stays open or locked. */
    private boolean isUnused(Facts facts) {
        if (hasUnknownClients(facts)) {
            return MariadbUserRemoval.isClosed(facts.get(fact()));
        }
        return isUnused(name, replacedBy)
                && addresses().stream()
                        .flatMap(fact -> facts.get(fact).stream())
                        .allMatch(address -> isUnused(address, replacedBy));
    }

    private boolean hasUnknownClients(Facts facts) {
        return addresses()
                .filter(facts::has)
                .filter(fact ->
                        facts.get(fact).isEmpty() && facts.get(resolving()).exists())
                .isPresent();
    }

    /** Exists if the server looks up the names of its clients. */
    private static Fact<Question, Entry> resolving() {
        return DatabaseEdit.fact(
                "skip_name_resolve", SERVER, null, "SELECT 'name', 'off' FROM DUAL WHERE NOT @@skip_name_resolve");
    }

    private Optional<Fact<String, List<String>>> addresses() {
        return Optional.of(MariadbHost.of(name))
                .filter(host -> !absent && host.isName() && isUnused(name, replacedBy))
                .map(host -> HostAddresses.of(host.text()));
    }

    /** A client also gets the rights on databases that its user has for a wider network, even if that account is locked. */
    private static boolean lendsRights(String name, Optional<List<String>> replacedBy) {
        return replacedBy.orElse(List.of()).stream().map(MariadbHost::new).anyMatch(MariadbHost.of(name)::covers);
    }

    private String quoted() {
        return quoted(name);
    }

    static String quoted(String name) {
        int at = name.lastIndexOf('@');
        return SERVER.literal(name.substring(0, at)) + "@" + SERVER.literal(name.substring(at + 1));
    }

    private Fact<Question, Entry> fact() {
        return fact(name);
    }

    static Fact<Question, Entry> fact(String name) {
        int at = name.lastIndexOf('@');
        return DatabaseEdit.fact(
                "mariadb_user " + name,
                SERVER,
                null,
                QUERY.replace("@grants@", SERVER.literal("SHOW GRANTS FOR " + quoted(name)))
                        .replace("@user@", SERVER.literal(name.substring(0, at)))
                        .replace("@host@", SERVER.literal(name.substring(at + 1))));
    }

    /** Whether it is to be dropped or locked, as far as the item tells, and nothing else of it is managed. */
    private boolean goes() {
        return absent || isUnused(name, replacedBy) && !lendsRights(name, replacedBy);
    }

    @Override
    public Map<String, Object> fields(Map<String, Object> item) {
        return replacedBy.isPresent() && goes() ? Map.of("mariadb_user", name, "absent", true) : item;
    }

    @Override
    public ResourceId id() {
        return new ResourceId("mariadb_user", name);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = new HashSet<>(Set.of(fact()));
        if (absent || replacedBy.isPresent()) {
            reads.add(MariadbDefiners.fact(name));
        }
        addresses().ifPresent(fact -> reads.addAll(List.of(fact, resolving())));
        return reads;
    }

    @Override
    public Footprint footprint() {
        if (goes() && addresses().isEmpty()) {
            return Footprint.of(Claim.of(id()).removed(Removal.CLEARED));
        }
        MariadbUserRemoval user = new MariadbUserRemoval(name);
        List<Claim> claims = new ArrayList<>(List.of(Claim.of(id()).removed(Removal.of("mariadb user", name))));
        password.ifPresent(any -> claims.add(new MariadbPasswordRemoval(user).claim(revoke)));
        privileges.ifPresent(all -> {
            claims.add(MariadbGrantsRemoval.exact(id()));
            all.forEach((level, words) -> claims.add(new MariadbGrantsRemoval(user, level, words).claim(revoke)));
        });
        return new Footprint(claims);
    }

    /** A restored dump, or an administrator, can bring back what the data does not give. */
    @Override
    public List<String> warnings(Facts facts) {
        if (hasUnknownClients(facts) && !isUnused(facts)) {
            return MariadbDefiners.of(name, facts).stream()
                    .map(objects -> Messages.text(
                            "MariadbUserType.unresolved", MariadbHost.of(name).text(), objects))
                    .toList();
        }
        if (!revoke || absent || replacedBy.isPresent() || SYSTEM.contains(name) || !facts.has(fact())) {
            return List.of();
        }
        Entry is = facts.get(fact());
        List<String> rights = new ArrayList<>();
        if (password.isEmpty() && MariadbPasswordRemoval.mark(is).isPresent()) {
            rights.add("password");
        }
        if (privileges.isEmpty()) {
            rights.addAll(MariadbPrivileges.reduced(is, Map.of()));
        }
        return rights.isEmpty()
                ? List.of()
                : List.of(Messages.text("MariadbUserType.unstated", String.join(", ", rights)));
    }

    @Override
    public List<Need> needs() {
        List<Need> needs = new ArrayList<>(List.of(DatabaseEdit.answers(fact())));
        privileges.map(MariadbPrivileges::needs).ifPresent(needs::addAll);
        return needs;
    }

    @Override
    public Work work(Facts facts, boolean force) {
        Entry is = facts.get(fact());
        DatabaseEdit edit = new DatabaseEdit("user", name, fact(), facts, force);
        Optional<CharSequence> defined = MariadbDefiners.of(name, facts).filter(any -> is.exists());
        if (absent || replacedBy.isPresent() && defined.isEmpty()) {
            defined.ifPresent(objects -> edit.risk(Message.of("MariadbDefiners.dropped", objects, name)));
            return edit.remove("DROP USER IF EXISTS " + quoted() + ";");
        } else if (isUnused(facts)) {
            if (!MariadbUserRemoval.isClosed(is)) {
                MariadbUserRemoval user = new MariadbUserRemoval(name);
                edit.lock(
                        Message.of("MariadbDefiners.locked", defined.orElseThrow()),
                        user.lock() + (lendsRights(name, replacedBy) ? "" : user.endSessions() + "DELIMITER ;"),
                        MariadbUserRemoval::locked);
            }
            if (lendsRights(name, replacedBy)) {
                announceRevoked(edit, is);
                privileges.ifPresent(all -> MariadbPrivileges.set(edit, is, quoted(), all));
            }
            return edit.plan();
        }
        Optional<String> hash = password.flatMap(secret -> DatabasePassword.mariadb(secret, is));
        String login = hash.map(other -> "BY PASSWORD '" + other + "'").orElse("VIA unix_socket");
        edit.create(NO_LOG + "CREATE USER IF NOT EXISTS " + quoted() + " IDENTIFIED " + login + ";");
        if (MariadbUserRemoval.isClosed(is)) {
            edit.reopen(
                    NO_LOG + "ALTER USER " + quoted() + " IDENTIFIED " + login + " /*M!100402 ACCOUNT UNLOCK */;",
                    then -> then.with("digest", Set.of()).with("plugin", Set.of(hash.isEmpty() ? SOCKET : NATIVE)));
        }
        announceRevoked(edit, is);
        hash.ifPresent(other -> setPassword(edit, is, other));
        privileges.ifPresent(all -> MariadbPrivileges.set(edit, is, quoted(), all));
        return edit.plan();
    }

    private void announceRevoked(DatabaseEdit edit, Entry is) {
        if (revoke && privileges.isPresent()) {
            MariadbPrivileges.reduced(is, privileges.get())
                    .forEach(level -> edit.risk(DatabaseEdit.accessEnds(level, id())));
        }
    }

    /** Keeps the login method if the hash is for it. Always keeps socket authentication, which suil itself uses. */
    private void setPassword(DatabaseEdit edit, Entry is, String hash) {
        String method = is.get("plugin");
        String needed = hash.startsWith("*") ? NATIVE : "ed25519";
        if (!is.exists()) {
            edit.password(hash, "");
        } else if (method.equals(needed)) {
            edit.password(hash, NO_LOG + "SET PASSWORD FOR " + quoted() + " = '" + hash + "';");
        } else {
            boolean socket = method.equals(SOCKET) || is.all("also").contains(SOCKET);
            String login = socket ? "VIA " + SOCKET + " OR " + NATIVE + " USING" : "BY PASSWORD";
            edit.password(hash, NO_LOG + "ALTER USER " + quoted() + " IDENTIFIED " + login + " '" + hash + "';");
            if (!method.isEmpty() && !method.equals(SOCKET)) {
                edit.set("plugin", List.of(NATIVE), "");
                edit.risk(Message.of("MariadbUserType.otherLogin", name, method, NATIVE));
            }
        }
    }
}
