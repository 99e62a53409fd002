# The options and the steps of restic-restore.
# shellcheck shell=bash
# shellcheck disable=SC2154,SC2016,SC2034,SC2094 # set earlier: $id; programs for awk; $stage is for the functions; paths in the snapshot
usage='usage: restic-restore [--confirm] [--skip PATH|DUMP]... [--include PATH]... [--ignore-space] [SNAPSHOT]

Restores the files and databases of this host from the last complete snapshot. Without --confirm, it only shows what it
would do. If it fails or is interrupted, run it again.'
state=/var/cache/restic dumps=/var/backups/restic stage=.restic-restore
export LC_ALL=C HOME=${HOME:-/root} PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin
set -euo pipefail
shopt -s inherit_errexit
umask 077

refuse() { printf '\n%s. Nothing was restored\n' "$1" >&2; exit 1; }
wrong() { printf '%s\n%s\n' "$1" "$usage" >&2; exit 2; }
# A lost host may have left a lock in the repository.
restic() { /usr/local/sbin/restic-backup --no-lock "$@"; }

confirm='' snapshot='' space=() skipped=() included=() skipped_dumps=()
while [ $# != 0 ]; do
  case $1 in
    --confirm) confirm=yes ;;
    --ignore-space) space=("$1") ;;
    --skip=* | --include=*) set -- "${1%%=*}" "${1#*=}" "${@:2}"; continue ;;
    --skip | --include)
      case $1:${2:-} in
        --skip:/*) skipped+=("$2") ;;
        --skip:?*) skipped_dumps+=("$2") ;;
        --include:/*) included+=("$2") ;;
        *) wrong "$1 needs a path that starts with /" ;;
      esac
      shift
      ;;
    -h | --help) echo "$usage"; exit ;;
    -*) wrong "unknown option $1" ;;
    *) [ -z "$snapshot" ] || wrong 'give only one snapshot'; snapshot=$1 ;;
  esac
  shift
done
[ "$UID" = 0 ] || refuse 'only root can restore'

cd /
exec 9>/run/restic-backup.lock
flock -n 9 || { echo 'Waiting for the backup or restore that is running'; flock 9; }
rm -rf $dumps
work=$dumps/.work
mkdir -p $work $state
trap 'rm -rf $dumps' EXIT
trap 'exit 1' HUP INT TERM

read_options() {
  local path name
  {
    for path in "${skipped[@]}"; do realpath -smz -- "$path"; done | rule skip -
    for path in "${included[@]}"; do realpath -smz -- "$path"; done | rule include -
  } >"$work/options"
  path=$(columns 'FILENAME != ARGV[2] { left[$3]; next } { delete left[$5] } END { for (path in left) print path }' "$work/options" "$work/listing")
  [ -z "$path" ] || refuse "the snapshot has no ${path//$'\n'/, }"
  path=$(columns 'FILENAME != ARGV[2] { if ($1 == "include") wanted[$3]; next }
    $2 == "system" && $3 in wanted { print $3; exit }' "$work/options" "$work/rules")
  [ -z "$path" ] || refuse "all of $path would bring back the old system: include only what you need from it"
  for name in "${skipped_dumps[@]}"; do has_file "$dumps/$name" || refuse "the snapshot has no dump $name"; done
}

# Sets $databases to the dumps that this host can load, and prints what becomes of each dump.
choose_dumps() {
  local name size data used
  databases=()
  list_dumps >"$work/dumps"
  [ ! -s "$work/dumps" ] || printf '\nDumps:\n'
  while read -r name size; do
    if [[ " ${skipped_dumps[*]} " = *" $name "* ]]; then
      echo "  $name: skipped by --skip"
    elif [[ $name =~ ^(postgresql|mariadb|redis)$ ]] && [ -x "/usr/local/sbin/$name-restore" ]; then
      echo "  $name: $(numfmt --to=iec-i --suffix=B "$size"), replaces the data of the running server"
      databases+=("$name")
      data=$(database_paths "$name" | sed -n 1p)
      used=$(du -sB1 -- "$data/" 2>/dev/null | cut -f 1) || used=0
      printf '%s %s\n' "$size" $dumps $((size > used ? size - used : 0)) "${data:-/var/lib}" >&3
    else
      echo "  $name: not restored. Load it yourself, from 'restic-backup dump $id $dumps/$name'"
    fi
  done <"$work/dumps" 3>"$work/dump-sizes"
}

check_dumps() {
  local name refused=''
  for name in "${databases[@]}"; do
    restic dump "$id" "$dumps/$name" >"$dumps/$name" || refuse "restic could not fetch the dump $name"
    "$name-restore" --check "${space[@]}" "$dumps/$name" </dev/null || refused+=" --skip $name"
  done
  [ -z "$refused" ] || refuse "Correct that, or add$refused"
}

# The mark makes a second try take the same snapshot, and keeps a backup from removing any.
restore() {
  local name failed='' units=()
  each_stage fetch_files
  mkdir -p $state/restore
  echo "$id" >$state/restore/snapshot
  cat "$work/units" >>$state/restore/units
  sync -f $state
  mapfile -t units < <(sort -u $state/restore/units)
  systemctl stop restic-backup.timer "${units[@]}"
  trap 'rm -rf $dumps; echo "The restore is unfinished${units[*]:+, and ${units[*]} stays stopped}. Run the same command again" >&2' EXIT

  each_stage place_files
  echo 'Restored the files'
  for name in "${databases[@]}"; do
    "$name-restore" "${space[@]}" "$dumps/$name" </dev/null | sed "s/^/$name: /" || failed=yes
    rm "$dumps/$name"
  done
  [ -z "$failed" ] || exit 1
  each_stage remove_stage
  trap 'rm -rf $dumps' EXIT
  touch $state/restored
  [ -z "${units[*]}" ] || systemctl start "${units[@]}" || failed=yes
  rm -r $state/restore
  ! systemctl -q is-enabled restic-backup.timer || systemctl start restic-backup.timer || failed=yes
  echo "Restored the snapshot $id. Now apply the data"
  [ -z "$failed" ]
}

choose_snapshot "$snapshot"
read_snapshot
match_accounts
write_rules
read_options
decide "$work/listing" >"$work/plan"
show_skipped
show_files
find_writers
choose_dumps
[ "${space[*]}" ] || check_space <"$work/dump-sizes"
check_dumps
echo
if [ "$confirm" ]; then restore; else echo 'Nothing has changed. To restore this, add --confirm'; fi
