# A part of undo.sh: reads what units have logged during this apply.
# shellcheck disable=SC2154 # undo.sh sets the variables
# shellcheck shell=sh

# Prints the journal since the file $1 was written. More options follow.
log_since() {
  since=$(suil_time -r "$1")
  shift
  journalctl -q --no-pager -o cat --since "@$since" "$@" </dev/null
}

# Prints the last lines of the unit $1 as "log LINE".
logged() {
  has_systemd || return 0
  logged_unit=$1
  journalctl -q --sync
  # Beside --since, -n can select the first lines.
  # shellcheck disable=SC2046 # a list of options
  set -- $(suil_judge "$1" | awk -F '|' '$3 != "other" { print "--unit=" $4 }')
  [ $# = 0 ] || log_since "$0" "$@" | tail -n 15 | sed 's/^/log /'
  allow_start "$logged_unit"
} 2>/dev/null

# Called before a module's own handler, which may start the unit $1.
allow_start() { ! has_systemd || suil_allow_start "$1"; }

# Called before a handler that makes the unit $1 read its files.
listen() { ! has_systemd || printf '%s\n' "$1" >>"$undo/$operation.listens"; }

# Prints the errors that the units on standard input logged during that handler. Many servers log everything with one
# priority, so some words count too.
logged_errors() {
  set --
  while read -r unit; do set -- "$@" "_SYSTEMD_UNIT=$(suil_property Id "$unit" </dev/null)"; done
  journalctl -q --sync
  {
    log_since "$undo/$operation.listens" -p err "$@"
    log_since "$undo/$operation.listens" "$@" | grep -E '(^|[[ =])([Ee]rror[]:]|ERROR|[Ff]atal|FATAL|emerg]|crit])|level=error|[Ss]yntax error'
  } | awk '!seen[$0]++ && ++count <= 10 { print "logged error: " $0 }'
}
