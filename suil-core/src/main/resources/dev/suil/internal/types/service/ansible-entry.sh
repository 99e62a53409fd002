# Reads, removes, saves and restores an entry of Ansible's cron module. Each function takes the user and the entry's name.
# Any line of a crontab can hold a secret, so no line is printed or becomes the argument of a program.
# shellcheck shell=sh
# shellcheck disable=SC2016,SC2154 # awk's own variables; the undo sets $saved

# Sets $table. It fails if the entry exists but crontab refuses to list it, as for a user in cron.deny.
load_crontab() {
  table='' marker="#Ansible: $2"
  command -v crontab >/dev/null && id -u -- "$1" >/dev/null 2>&1 || return 0
  if table=$(crontab -u "$1" -l 2>/dev/null </dev/null && echo .); then
    table=${table%.}
  else
    table=
    ! grep -qsxF -e "$marker" "/var/spool/cron/crontabs/$1" "/var/spool/cron/tabs/$1" "/var/spool/cron/$1"
  fi
}
# Runs the awk program $1 on $table. "head" and "job" are true for the two lines of the entry.
scan_crontab() {
  printf %s "$table" | marker=$marker saved=${saved:-} LC_ALL=C awk '
    { job = head && !/^#Ansible: /; head = ($0 == ENVIRON["marker"]) }
    '"$1"
}
has_entry() { [ -n "$(scan_crontab 'head { print NR }')" ]; }
rewrite_crontab() {
  table=$(scan_crontab "$2" && echo .) || return 1
  printf %s "${table%.}" | crontab -u "$1" - >/dev/null 2>&1 && return 0
  echo "cannot write the crontab of $1: check it with 'crontab -u $1 -e'" >&2
  return 1
}

# Prints the digest of the job's line, and the names of the variables that are set before it.
show_entry() {
  if ! load_crontab "$@"; then
    echo refused
  elif has_entry; then
    echo "job $(scan_crontab job | sha256sum | cut -c 1-64)$(scan_crontab '
      head { printf "%s", names; names = "" }
      /^[ \t]*[A-Za-z_][A-Za-z0-9_]*[ \t]*=/ { sub(/=.*/, ""); names = names " " $1 }')"
  else
    echo none
  fi
}
keep_entry() (
  umask 077
  load_crontab "$@" && mkdir -p "$state/aside/removed" && scan_crontab 'head || job' >>"$state/aside/removed/crontab-$1"
  echo "set aside: the job is in $state/aside/removed/crontab-$1"
)

remove_entry() {
  load_crontab "$@" || { echo "cannot read the crontab of $1" >&2; return 1; }
  ! has_entry || rewrite_crontab "$1" '!head && !job'
}

# The entry returns to its old place, because that decides which variables it gets.
save() { load_crontab "$@" && scan_crontab 'head && !seen++ { print NR } head || job' >"$saved"; }
restore() {
  [ -s "$saved" ] || return 0
  load_crontab "$@" || return 1
  has_entry || rewrite_crontab "$1" '
    function insert() { while ((getline line <file) > 0) print line }
    BEGIN { file = ENVIRON["saved"]; getline place <file }
    NR >= place + 0 && last !~ /^#Ansible: / { insert() }
    { print; last = $0 }
    END { insert() }'
}
