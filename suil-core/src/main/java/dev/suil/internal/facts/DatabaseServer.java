package dev.suil.internal.facts;

import dev.suil.internal.text.Messages;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A database server on the node. suil reaches it over its local socket, as the user who may do everything there. All SQL
 * goes through standard input, because it can contain hashes of passwords.
 *
 * @param product {@code postgresql} or {@code mariadb}
 * @param port selects one of several servers; empty for the one that the client finds
 */
public record DatabaseServer(String product, String port) {

    public static final DatabaseServer MARIADB = new DatabaseServer("mariadb", "");

    /** {@code suil_postgresql PORT} and {@code suil_mariadb} run the SQL on standard input until a statement fails. */
    static final String CLIENTS = OtherUsers.AS + """
            suil_postgresql() {
              cd /
              set -- "PGOPTIONS='-c standard_conforming_strings=on -c lc_messages=C' psql -XqAtw ${1:+-p $1} -v ON_ERROR_STOP=1 -d postgres"
              if [ "$(id -un)" = postgres ]; then sh -c "$1"; else suil_as postgres "$1"; fi
            }
            suil_mariadb() {
              client=$(command -v mariadb || command -v mysql)
              set -- --batch --skip-column-names --binary-mode --default-character-set=utf8mb4
              { said=$("$client" "$@" --init-command="SET SESSION sql_mode = ''" 2>&1 >&3) && status=0 || status=$?; } 3>&1
              # The client also prints the statement that failed, with the hash of a password.
              printf '%s\\n' "$said" | sed -n '/^ERROR/s/[*][0-9A-F]\\{40\\}/*.../g; /^ERROR/p' >&2
              return $status
            }
            """;

    private boolean isMariadb() {
        return product.equals(MARIADB.product);
    }

    /** {@code text} as a string in SQL. */
    public String literal(String text) {
        return "'" + (isMariadb() ? text.replace("\\", "\\\\") : text).replace("'", "''") + "'";
    }

    /** {@code name} as the name of a thing in SQL. */
    public String identifier(String name) {
        String quote = isMariadb() ? "`" : "\"";
        return quote + name.replace(quote, quote + quote) + quote;
    }

    /** Connects psql to another database. In a URL no character of its name has a special meaning. */
    public static String connect(String database) {
        return "\\connect -reuse-previous=on postgresql:///"
                + URLEncoder.encode(database, StandardCharsets.UTF_8).replace("+", "%20") + "\n";
    }

    /** Runs {@code sql} in a database of PostgreSQL if this database exists. */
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

    /** The product and the port, as words of a script. */
    String words() {
        return Sh.words(List.of(product, port));
    }

    /** As in messages: {@code PostgreSQL on port 5433}. */
    @Override
    public String toString() {
        return (isMariadb() ? "MariaDB" : "PostgreSQL")
                + (port.isEmpty() ? "" : " " + Messages.text("DatabaseServer.onPort", port));
    }
}
