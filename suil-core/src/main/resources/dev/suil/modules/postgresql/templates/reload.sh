# Reloads the cluster $version/main, or restarts it if it is down or a setting needs that. $client finds the server.
# shellcheck disable=SC2154
# shellcheck shell=sh
cd / || exit
unit=postgresql@$version-main
log=/etc/postgresql/$version/main/log
[ -e "$log" ] || log=/var/log/postgresql/postgresql-$version-main.log
ask() { runuser -u postgres -- sh -c "$client" sh psql -XqAtw -c "$1"; }
refuse() { [ -z "$1" ] || { printf '%s\n' "$1" >&2; exit 1; }; }
mark() { size=$(stat -Lc %s "$log" 2>/dev/null) || size=0; }
news() { tail -c "+$((size + 1))" "$log" 2>/dev/null; }

reload() {
  collected=$(ask "SELECT CASE WHEN f LIKE '/%' THEN f ELSE current_setting('data_directory') || '/' || f END
    FROM pg_current_logfile() AS f")
  log=${collected:-$log}
  mark
  systemctl reload "$unit" && ask 'SELECT 1' >/dev/null || exit 1
  refuse "$(news | grep -B 1 'was not reloaded')"
}

# A server that runs is not stopped if it could not start again.
check() {
  runuser -u postgres -- "/usr/lib/postgresql/$version/bin/postgres" -C port -D "/etc/postgresql/$version/main" \
    >/dev/null || exit 1
  for library in $(ask "SELECT translate(setting, ',\"', '  ') FROM pg_file_settings
      WHERE name = 'shared_preload_libraries' ORDER BY seqno DESC LIMIT 1"); do
    [ -e "/usr/lib/postgresql/$version/lib/$library.so" ] ||
      refuse "$(ask "LOAD '$library'" 2>&1 | grep 'could not access file')"
  done
}

restart() {
  # pg_ctlcluster finds no server in another folder than that of the configuration, and systemd would wait for its clients.
  if running=$(readlink "/proc/$(systemctl show -P MainPID "$unit")/cwd") &&
    [ "$running" != "$(realpath "$(perl -MPgCommon -e 'print PgCommon::cluster_data_directory(@ARGV)' "$version" main)")" ]; then
    runuser -u postgres -- "/usr/lib/postgresql/$version/bin/pg_ctl" stop -s -m fast -D "$running"
  fi
  mark
  if ! systemctl restart "$unit" 2>/dev/null; then
    reason=$(news | grep -vE ' LOG: +(received|aborting|background|shutting|checkpoint|database system|starting)' | tail -n 12)
    refuse "${reason:-$(journalctl -q -o cat -n 12 -u "$unit")}"
    exit 1
  fi
  # The server also starts if it gets only some of its addresses.
  refuse "$(news | grep -E 'could not bind IPv4 .*Cannot assign|could not translate host name')"
  taken=$(news | grep 'Address already in use') || return 0
  # shellcheck disable=SC2016 # for the inner shell
  port=$(sh -c "$client" sh sh -c 'echo "$PGPORT"')
  ! ss -Hltnp "sport = :$port" | grep -qv "pid=$(systemctl show -P MainPID "$unit")," || refuse "$taken"
}

# The server itself knows which settings need a restart. Those of ALTER SYSTEM wait for whoever has set them.
if waiting=$(ask "SELECT error FROM pg_file_settings
    WHERE error <> '' AND coalesce(sourcefile, '') NOT LIKE '%/postgresql.auto.conf'" 2>/dev/null); then
  refuse "$(ask "SELECT 'pg_hba.conf, line ' || line_number || ': ' || error FROM pg_hba_file_rules
    WHERE error NOT LIKE '%SSL is disabled'")"
  if [ "$waiting" ]; then check; restart; else reload; fi
else
  restart
fi
