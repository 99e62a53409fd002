# Functions that print what a new limit would delete.
# shellcheck shell=sh
is_new() { ! grep -qsxF "$1" "${2:-/etc/systemd/journald.conf.d/logs.conf}"; }

# Arguments: SystemMaxUse and MaxRetentionSec. journald deletes only archived files.
journal() {
  folder=/var/log/journal/$(cat /etc/machine-id 2>/dev/null)
  has_archived() { [ "$(find "$folder/" -name '*@*' "$@" -print -quit 2>/dev/null)" ]; }
  if is_new "SystemMaxUse=$1" && has_archived && limit=$(numfmt --from=iec "$1" 2>/dev/null) && [ "$limit" != 0 ] &&
    [ "$(du -sB 1 "$folder/" 2>/dev/null | cut -f 1)" -gt "$limit" ]; then
    echo "the journal is larger than $1; to keep it, raise logs.size"
  fi
  [ "$2" ] && is_new "MaxRetentionSec=$2" || return 0
  limit=$(LC_ALL=C systemd-analyze timespan "$2" 2>/dev/null | awk 'NR == 2 && $2 < 1e18 { printf "%.0f", $2 / 60000000 }')
  if [ "${limit:-0}" != 0 ] && has_archived -mmin "+$limit"; then
    echo "the journal has entries that are older than $2"
  fi
}

# Arguments: the name of a rule, the number of files that it keeps, and its patterns.
rotated() (
  name=$1 count=$2 IFS=
  shift 2
  is_new "    rotate $count" "/etc/logrotate.d/$name" || exit 0
  # shellcheck disable=SC2068 # patterns
  for file in $@; do
    for old in "$file".[0-9]*; do
      number=${old#"$file".}
      if [ -e "$old" ] && [ "${number%%.*}" -gt "$count" ] 2>/dev/null; then
        printf '%s\n' "$file has more than $count rotated files; to keep them, raise logs.files.$name.days"
        exit
      fi
    done
  done
)
