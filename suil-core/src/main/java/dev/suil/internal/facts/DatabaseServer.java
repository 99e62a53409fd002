package dev.suil.internal.facts;

import dev.suil.internal.text.Messages;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A database server on the node. suil reaches it over its local socket, as the superuser. All SQL goes through standard
 * input, because it can contain password hashes.
 *
 * @param product {@code postgresql} or {@code mariadb}
 * @param port selects one of several servers; empty for the client's default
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

    /** The product and the port, as shell words. */
    String words() {
        return Sh.words(List.of(product, port));
    }

    /** The name used in messages, such as {@code PostgreSQL on port 5433}. */
    @Override
    public String toString() {
        return (isMariadb() ? "MariaDB" : "PostgreSQL")
                + (port.isEmpty() ? "" : " " + Messages.text("DatabaseServer.onPort", port));
    }
}
