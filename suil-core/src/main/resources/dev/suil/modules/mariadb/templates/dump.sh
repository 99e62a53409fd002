# Runs mariadb-dump for the server of this host.
# shellcheck shell=sh
# A backup keeps the history of versioned tables if the server can load it again. The history by transaction cannot be dumped.
case " $* " in *' --as-of'* | *' --xml '*) ;; *' --all-databases '*)
  if mariadb-dump --no-defaults --help | grep -qe --dump-history && [ "$(suil_local_mariadb 'mysql mariadb-client' mariadb --no-defaults -BNe "
    SELECT @@secure_timestamp != 'YES' AND MIN(data_type = 'timestamp' OR data_type IS NULL) FROM information_schema.tables AS t
      LEFT JOIN (SELECT DISTINCT data_type FROM information_schema.columns WHERE generation_expression = 'ROW START') AS c ON 1
      WHERE t.table_type = 'SYSTEM VERSIONED'" 2>/dev/null </dev/null)" = 1 ]; then
    set -- "$@" --dump-history
  fi
esac
suil_local_mariadb 'mysqldump mariadb-dump' mariadb-dump "$@" --max-allowed-packet=1G
