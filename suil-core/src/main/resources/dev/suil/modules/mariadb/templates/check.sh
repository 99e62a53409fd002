# After local-login.sh: `errors OPTION` prints the errors in the option files.
# shellcheck shell=sh
errors() (
  # A second server must not open the data. So it lacks the installed plugins, whose options the running one knows.
  empty=$(mktemp -d) && chown mysql "$empty" || exit
  known=$(suil_local_mariadb 'mysql mariadb-client' mariadb --no-defaults -BNe "SELECT variable_name FROM
    information_schema.system_variables UNION SELECT plugin_name FROM information_schema.plugins" 2>/dev/null)
  HOME=/nonexistent mariadbd "$@" --user=mysql --datadir="$empty" --skip-log-error --verbose --help 2>&1 >/dev/null |
    known=$known awk '
      /ERROR.*unknown (variable|option)/ {
        name = toupper($0); sub(/^[^\047]*\047-*/, "", name); sub(/[=\047].*/, "", name); gsub(/-/, "_", name)
        if (index("\n" toupper(ENVIRON["known"]) "\n", "\n" name "\n")) next
      }
      /ERROR/'
  rm -rf "$empty"
)
