# A view, trigger, routine or event fails if the account that created it is missing, as after a change of the clients.
# shellcheck shell=sh
# shellcheck disable=SC2154,SC2016 # set earlier: $dump, $rights, $definers; programs for awk
tab=$(printf '\t')
hex() { printf "_utf8mb4 X'%s'" "$(printf %s "$1" | od -An -v -tx1 | tr -d ' \n')"; }

# Creates the account $1@$2 with its rights in the dump, locked and without a password.
create_locked() {
  client -e 'DROP DATABASE IF EXISTS suil_restore; CREATE DATABASE suil_restore' || return
  client suil_restore <"$rights" && client <<SQL
SET @user = $(hex "$1"), @host = $(hex "$2"), @mine = ' WHERE User = BINARY @user AND Host = BINARY @host';
EXECUTE IMMEDIATE CONCAT('CREATE USER ', QUOTE(@user), '@', QUOTE(@host), ' IDENTIFIED BY PASSWORD ''invalid'' ACCOUNT LOCK');
DELIMITER ;;
FOR kept IN (SELECT table_name AS name, GROUP_CONCAT(column_name) AS columns FROM information_schema.columns AS new
    JOIN information_schema.columns AS old USING (table_name, column_name)
    WHERE new.table_schema = 'mysql' AND old.table_schema = 'suil_restore' GROUP BY table_name) DO
  IF kept.name = 'global_priv' THEN
    EXECUTE IMMEDIATE CONCAT('UPDATE mysql.global_priv JOIN suil_restore.global_priv AS old USING (User, Host) SET',
      ' mysql.global_priv.Priv = JSON_SET(mysql.global_priv.Priv, ''\$.access'', JSON_VALUE(old.Priv, ''\$.access'') + 0)', @mine);
  ELSEIF kept.name IN ('db', 'tables_priv', 'columns_priv', 'procs_priv') THEN
    EXECUTE IMMEDIATE CONCAT('REPLACE mysql.', kept.name, ' (', kept.columns, ') SELECT ', kept.columns, ' FROM suil_restore.', kept.name, @mine);
  END IF;
END FOR;;
DELIMITER ;
FLUSH PRIVILEGES;
DROP DATABASE suil_restore;
SQL
}

# Prints the user, the old host and the new host of each definer that another account of its user replaces.
find_definers() {
  needed definer | while IFS=$tab read -r user host; do
    new=$(client -BNre "SELECT Host FROM mysql.global_priv WHERE User = BINARY $(hex "$user") AND Host != ''
      ORDER BY Host = BINARY $(hex "$host") DESC, Host = 'localhost' DESC, Host LIMIT 1" </dev/null) || exit
    if [ -z "$new" ]; then
      create_locked "$user" "$host" </dev/null || exit
      echo "$user@$host is not on this server. It comes back locked, for the views, triggers, routines and events that it defines" >&3
    elif [ "$new" != "$host" ]; then
      printf '%s\t%s\t%s\n' "$user" "$host" "$new"
      echo "$user@$host is not on this server. Its views, triggers, routines and events now run as $user@$new" >&3
    fi
  done
}

# The dump also has the routines and events as rows of the server's own tables.
move_definers() {
  [ -z "$definers" ] || printf '%s\n' "$definers" | while IFS=$tab read -r user host new; do
    for table in proc event; do
      echo "UPDATE mysql.$table SET definer = $(hex "$user@$new") WHERE definer = BINARY $(hex "$user@$host");"
    done
  done | client
}
