package dev.suil.internal.types.database;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.OtherUsers;
import dev.suil.resource.Operation;
import dev.suil.resource.ResourceId;
import dev.suil.resource.Sh;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;

/**
 * A database server on the node. suil reaches it over its local socket, as the superuser. All SQL goes through standard
 * input, because it can contain password hashes.
 *
 * @param product {@code postgresql} or {@code mariadb}
 * @param instance a port, or a Debian cluster such as {@code 15/main}; empty for the default server of the host
 */
public record DatabaseServer(String product, String instance) {

    public static final DatabaseServer MARIADB = new DatabaseServer("mariadb", "");

    /** {@code suil_postgresql INSTANCE} and {@code suil_mariadb} run the SQL on standard input until an error. */
    static final String CLIENTS = OtherUsers.AS
            + "suil_psql=" + Sh.quote(Bundled.script(DatabaseServer.class, "run-psql.sh"))
            + "\nsuil_use_cluster=" + Sh.quote(shared("postgresql/templates/use-cluster.sh")) + "\n"
            + shared("mariadb/templates/local-login.sh")
            + Bundled.script(DatabaseServer.class, "database-clients.sh");

    /** A script with which a ready module finds the same server for its own commands. */
    private static String shared(String path) {
        return Bundled.text(DatabaseServer.class, "/dev/suil/modules/" + path);
    }

    private boolean isMariadb() {
        return product.equals(MARIADB.product);
    }

    /** Quotes {@code text} as an SQL string literal. */
    public String literal(String text) {
        return "'" + (isMariadb() ? text.replace("\\", "\\\\") : text).replace("'", "''") + "'";
    }

    /** Quotes {@code name} as an SQL identifier. */
    public String identifier(String name) {
        String quote = isMariadb() ? "`" : "\"";
        return quote + name.replace(quote, quote + quote) + quote;
    }

    /** Connects psql to another database. Uses a URL, so that no character in the name has a special meaning. */
    public static String connect(String database) {
        return "\\connect -reuse-previous=on postgresql:///"
                + URLEncoder.encode(database, StandardCharsets.UTF_8).replace("+", "%20") + "\n";
    }

    /** Runs {@code sql} in a PostgreSQL database if that database exists. */
    public String ifExists(String database, String sql) {
        return "SELECT EXISTS (SELECT FROM pg_database WHERE datallowconn AND datname = " + literal(database)
                + ") AS there \\gset\n\\if :there\n" + connect(database) + sql + "\\endif\n";
    }

    /** SQL that prints the rows of a query, with tabs between the columns and escaped special characters. */
    String print(String query) {
        return isMariadb() ? query + ";\n" : "COPY (" + query + ") TO STDOUT;\n";
    }

    /** The operation that runs {@code sql}. */
    public Operation operation(String summary, String sql) {
        return Operation.of(summary, CLIENTS + "suil_" + words() + "\n")
                .withInput(sql.getBytes(StandardCharsets.UTF_8));
    }

    /** The product and the instance, as shell words. */
    String words() {
        return Sh.words(List.of(product, instance));
    }

    /** SQL that fails if the configuration of psql has led to a server on the network. */
    String localOnly() {
        return isMariadb() || !instance.isEmpty()
                ? ""
                : "SELECT " + literal("DO $$BEGIN RAISE " + literal(Messages.text("DatabaseServer.remote")) + "; END$$")
                        + " WHERE inet_server_addr() IS NOT NULL \\gexec\n";
    }

    /** The name in a plan. {@code reported} is the port or socket that the server reports; empty if not known. */
    public CharSequence shown(String reported) {
        if (reported.isEmpty() || !instance.isEmpty()) {
            return toString();
        }
        return isMariadb()
                ? Message.of("DatabaseServer.atSocket", this, reported)
                : new DatabaseServer(product, reported).toString();
    }

    /**
     * The cluster {@code main} is not part of the ID, so its objects keep their IDs from one version to the next.
     *
     * @param kind {@code user} or {@code database}
     */
    ResourceId id(String kind, String name) {
        return new ResourceId(product + "_" + kind, instance.endsWith("/main") ? name : name + suffix());
    }

    /** The words after a name that identify the instance, with a space before them. */
    public String suffix() {
        if (instance.isEmpty()) {
            return "";
        }
        return " " + (instance.contains("/") ? instance : Messages.text("DatabaseServer.onPort", instance));
    }

    /** The units and programs of the server, as in {@link dev.suil.internal.types.contract.KeepsInUse#uses}. */
    public Set<String> parts() {
        if (isMariadb()) {
            return Set.of("unit mariadb.service");
        } else if (!instance.contains("/")) {
            return Set.of("unit postgresql.service");
        }
        return Set.of(
                "unit postgresql@" + instance.replace('/', '-') + ".service",
                "program /usr/lib/postgresql/" + instance.replaceFirst("/.*", "") + "/bin/postgres");
    }

    /** The name used in messages, such as {@code PostgreSQL on port 5433}. */
    @Override
    public String toString() {
        return (isMariadb() ? "MariaDB" : "PostgreSQL") + suffix();
    }
}
