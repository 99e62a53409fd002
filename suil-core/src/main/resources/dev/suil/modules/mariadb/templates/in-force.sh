# Prints each setting in the file $file that the running server does not use. Values may be secrets and stay in pipes.
# shellcheck disable=SC2154
# shellcheck shell=sh
variables=$(suil_local_mariadb 'mysql mariadb-client' mariadb --no-defaults -BNe "SELECT 'running', LOWER(variable_name),
  global_value, global_value_origin, global_value_path FROM information_schema.system_variables" 2>/dev/null) ||
  { echo 'the server does not answer on its socket'; exit 1; }
changed=
[ ! -e /run/mysqld/mysqld.pid ] || changed=$(find "$file" -newer /run/mysqld/mysqld.pid 2>/dev/null)
{
  printf '%s\n' "$variables" declared
  my_print_defaults --defaults-file="$file" mysqld 2>/dev/null
  echo merged
  HOME=/nonexistent my_print_defaults --mysqld
} | awk -F '\t' -v file="$file" -v changed="$changed" '
  function plain(value,   unit) {
    value = tolower(value)
    if (value ~ /^(on|true|yes)$/) return 1
    if (value ~ /^(off|false|no)$/) return 0
    if (value !~ /^[0-9.]+[kmgt]?$/ || value ~ /[.].*[.]/) return value
    unit = index("kmgt", substr(value, length(value)))
    return sprintf("%f", value * 1024 ^ unit) + 0
  }
  function report(text) { print text; wrong = 1 }
  !part && $1 == "running" { running[$2] = $3; origin[$2] = $4; path[$2] = $5; next }
  /^(declared|merged)$/ { part = $0; next }
  /^--/ {
    name = tolower(substr($0, 3)); sub(/=.*/, "", name); gsub(/-/, "_", name); sub(/^loose_/, "", name)
    value = index($0, "=") ? substr($0, index($0, "=") + 1) : "on"
    if (!(name in running) && sub(/^(skip|disable)_/, "", name)) value = plain(value) ? "off" : "on"
    if (part == "merged") last[name] = value
    else { if (!(name in declared)) order[++count] = name; declared[name] = value }
  }
  END {
    for (i = 1; i <= count; i++) {
      name = order[i]; wanted = plain(declared[name])
      if (!(name in last)) { report("the server does not read " file ": include its folder in /etc/mysql/my.cnf"); break }
      # These add up. Other values can differ just because the server rounds, sorts or completes them.
      if (!(name in running) || name ~ /_(do|ignore)_(db|table)$|rewrite_db|ignore_db_dirs|optimizer_switch/) continue
      if (wanted == plain(running[name])) continue
      if (wanted != plain(last[name]))
        report((path[name] ~ /^\// && path[name] != file ? path[name] : "a later option file") " sets " name " to another value: remove it there")
      else if (origin[name] == "SQL") report("SET GLOBAL has changed " name ": restart the server")
      else if (origin[name] == "COMMAND-LINE") report("the command line of the server sets " name " to another value")
      else if (changed) report(name " has changed since the server started: restart the server")
    }
    if (running["skip_networking"] == "ON" && !("skip_networking" in declared) && declared["bind_address"] == "*")
      report("skip_networking keeps all clients out: remove it from the option files")
    exit wrong
  }'
