package dev.suil.internal.importer.playbook;

import dev.suil.internal.support.text.Messages;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Translates {@code postgresql_privs} into its {@code GRANT}. The {@code privileges} of a {@code postgresql_user} would give
 * more, and revoke the rest. Like Ansible's check mode, the condition tries the statement in a transaction and rolls it back.
 */
record GrantRules(Translation task) {

    void apply() {
        String type = task.text("type");
        String privileges = task.text("privileges").toUpperCase(Locale.ROOT);
        String objects = task.text("objects");
        boolean absent = Boolean.TRUE.equals(task.fields.get("absent"));
        task.refuse(
                Expressions.isComputed(List.of(type, task.text("absent"), task.text("grant_option"))),
                Messages.text("GrantRules.computed"));
        task.refuse(
                task.has("grant_option") && (absent || !Plain.isYes(task.fields.get("grant_option"))),
                "'grant_option'");
        privileges = objects.equals("ALL_DEFAULT") && privileges.isEmpty() ? "ALL" : privileges;
        task.refuse(!privileges.matches(type.equals("group") ? "" : "[A-Z]+( ?, ?[A-Z]+)*"), "these 'privs'");
        String roles = names(task.text("roles"), "");
        String schema = name(task.text("schema"));
        String ending = (absent ? " FROM " : " TO ")
                + roles
                + (!task.has("grant_option") ? "" : type.equals("group") ? " WITH ADMIN OPTION" : " WITH GRANT OPTION");
        String verb = (absent ? "REVOKE " : "GRANT ") + privileges;
        String kind = type.toUpperCase(Locale.ROOT);
        String sql = switch (type) {
            case "database", "schema" ->
                verb + " ON " + kind + " "
                        + names(objects.isEmpty() && type.equals("database") ? task.text("command") : objects, "")
                        + ending;
            case "table", "sequence" ->
                verb + " ON "
                        + (objects.equals("ALL_IN_SCHEMA")
                                ? "ALL " + kind + "S IN SCHEMA " + schema
                                : kind + " " + names(objects, schema + "."))
                        + ending;
            case "group" -> verb + names(objects, "") + ending;
            case "default_privs" -> defaults(objects, verb, schema, ending, roles);
            default -> throw task.unsupported("'type: " + type + "'");
        };
        String state = switch (type) {
            case "database" -> "SELECT datname, datacl FROM pg_database";
            case "schema" -> "SELECT nspname, nspacl FROM pg_namespace";
            case "group" -> "SELECT roleid, member, admin_option FROM pg_auth_members";
            case "default_privs" ->
                "SELECT defaclrole, defaclnamespace, defaclobjtype, unnest(defaclacl) FROM pg_default_acl";
            default -> "SELECT oid, relacl FROM pg_class WHERE relacl IS NOT NULL";
        };

        String psql = "psql -qAtX -v ON_ERROR_STOP=1"
                + (task.has("port") ? " -p " + Expressions.shellWord(task.text("port")) : "") + " -d "
                + Expressions.shellWord(task.text("command"));
        String statement = "sql=" + Expressions.shellWord(sql) + "\n";
        task.add(
                "command",
                statement + psql + " -c \"$sql\"\n",
                Plain.fields(
                        "name",
                        sql + " (" + task.text("command") + ")",
                        "unless",
                        statement + "state='SELECT count(*), md5(array_agg(s::text ORDER BY s::text)::text) FROM ("
                                + state + ") s'\n"
                                + psql
                                + " -c BEGIN -c \"$state\" -c \"$sql\" -c \"$state\" -c ROLLBACK | uniq -d | grep -q .\n",
                        "as",
                        "postgres"));
    }

    /** Ansible revokes the other default privileges of these roles first. */
    private String defaults(String objects, String verb, String schema, String ending, String roles) {
        List<String> kinds = objects.equals("ALL_DEFAULT")
                ? List.of("TABLES", "SEQUENCES", "FUNCTIONS", "TYPES")
                : List.of(objects.toUpperCase(Locale.ROOT).split(" ?, ?", -1));
        task.refuse(!kinds.stream().allMatch(kind -> kind.matches("TABLES|SEQUENCES|FUNCTIONS|TYPES")), "these 'objs'");
        String start = "ALTER DEFAULT PRIVILEGES"
                + (task.has("target_roles") ? " FOR ROLE " + names(task.text("target_roles"), "") : "") + " IN SCHEMA "
                + schema + " ";
        return kinds.stream()
                .map(kind -> start + "REVOKE ALL ON " + kind + " FROM " + roles
                        + (verb.startsWith("GRANT") ? "; " + start + verb + " ON " + kind + ending : ""))
                .collect(Collectors.joining("; "));
    }

    private String names(String list, String prefix) {
        task.refuse(list.isEmpty(), Messages.text("Translation.noName"));
        List<String> names = Expressions.split(list, ",");
        task.refuse(
                task.samples(names).stream().anyMatch(one -> one.matches(".*,.*|ALL_IN_SCHEMA")),
                Messages.text("GrantRules.computed"));
        return names.stream()
                .map(one -> one.equalsIgnoreCase("public") && list.equals(task.text("roles"))
                        ? "PUBLIC"
                        : prefix + name(one))
                .collect(Collectors.joining(", "));
    }

    private static String name(String name) {
        return '"'
                + (Expressions.isComputed(name)
                        ? Expressions.applied(name, "| replace('\"', '\"\"')")
                        : name.replace("\"", "\"\""))
                + '"';
    }
}
