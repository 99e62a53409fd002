# Prints what stops working when the module first configures the cluster $version/main with $port and $addresses.
# shellcheck disable=SC2154
# shellcheck shell=sh
[ -e "/etc/postgresql/$version/main" ] && [ ! -e "/etc/postgresql/$version/main/conf.d/settings.conf" ] || exit 0
cd / || exit
runuser -u postgres -- sh -c "$client" sh psql -XqAtw -v port="$port" -v addresses="$addresses" 2>/dev/null <<'END'
SELECT format('port %s closes: set postgresql.settings.port to keep it', setting)
  FROM pg_settings WHERE name = 'port' AND setting <> :'port';
SELECT format('the server no longer listens on %s: list its clients in postgresql.allow', setting) FROM pg_settings
  WHERE name = 'listen_addresses' AND :'addresses' = 'localhost' AND setting !~ '^(localhost|127.0.0.1|::1|[, ])*$';
SELECT concat_ws(' ', 'pg_hba.conf is replaced, with its rule', type, array_to_string(database, ','),
    array_to_string(user_name, ','), address, auth_method)
  FROM pg_hba_file_rules WHERE (auth_method = 'peer' AND options IS NULL OR auth_method = 'reject'
    OR address IN ('127.0.0.1', '::1') AND auth_method = 'scram-sha-256') IS NOT TRUE;
END
