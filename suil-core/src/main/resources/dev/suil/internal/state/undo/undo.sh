# Saves what an apply is about to change, in the folder of this script, and undoes the apply if it is not confirmed. The
# functions of FolderScripts come before this script, so it is also safe in folders of other users.
#
# The operations of an apply have numbers, and so have the items that are saved for each. $item is the start of the names
# of one item's files: $undo/OPERATION.ITEM. $entry is the entry of the journal that the item belongs to.
# shellcheck shell=sh
umask 022
undo=${0%/*}
state=${undo%/*}
case $undo in
  "$state"/undo.??????) readonly undo state locks ;;
  *) echo 'this script works only where an apply puts it' >&2; exit 1 ;;
esac
has() { command -v "$1" >/dev/null 2>&1; }
has_systemd() { [ -d /run/systemd/system ] && has systemctl; }
has_selinux() { [ -e /sys/fs/selinux/enforce ] && has restorecon; }

# ---- Saving. The apply calls these functions before an operation. A copy has at most 64 MiB.

next_item() {
  item_count=$((item_count + 1))
  item=$undo/$operation.$item_count
}

# Saves a path. For a folder, only the owner and mode are saved.
file() {
  # Several edits of one file share its copy.
  if [ "$kind" = shortcut ] && [ "$1" = "$saved_path" ] && [ "$entry" != "$saved_entry" ]; then
    echo "$entry" >>"$undo/$operation.$item_count.entry"
    return
  fi
  saved_entry=$entry
  next_item
  saved_path=$1 unflushed=yes
  printf '%s' "$1" >"$item.path"
  echo "$entry" >"$item.entry"
  printf '%s\0' "$1" >>"$undo/$operation.paths"
  find_missing "$1"
  if [ -n "$missing" ]; then
    printf '%s' "$missing" >"$item.new"
  else
    copying
    queue_file "$1" || (copy "$1") || rm -rf "$item.was"
  fi
}
# Sets $missing to the shortest part of the path $1 that does not exist.
find_missing() {
  missing='' above=$1
  while ! suil_is "${above:-/}"; do
    missing=$above above=${above%/*}
  done
}
# A power failure can cut a copy short. So the copies of an operation count only once its file "saving" has content.
copying() {
  unflushed=yes copied=yes
  true >"$undo/$operation.saving"
}
# Puts everything on the disk that the undo needs. Only then may the operation start.
saved_all() {
  [ -n "$unflushed" ] || return 0
  if [ -e "$undo/flushed" ] || [ ! -e "$boot_unit" ]; then suil_flush "$undo"; else suil_flush "$undo" "$units"; fi
  true >"$undo/flushed"
  [ -n "$copied" ] || return 0
  if echo yes >"$undo/$operation.saving"; then suil_flush_files "$undo/$operation.saving"; else rm -f "$undo/$operation.saving"; suil_flush "$undo"; fi
}
copy() {
  above=${1%/*} name=${1##*/}
  suil_enter "${above:-/}"
  if suil_is_folder "./$name"; then
    mkdir "$item.was" && suil_keep "./$name" "$item.was"
  else
    ulimit -f 131072
    suil_copy "./$name" "$item.was" && { [ -s "$item.was" ] || : >"$item.empty"; }
  fi
}
suil_copy() {
  # The cp of uutils 0.0.30 changes the mode of a link's target.
  if [ -L "$1" ] && cp --version 2>/dev/null | grep -q 'uutils\|^cp 0\.'; then
    suil_check_chown "$locks"
    ln -s -- "$(readlink -- "$1")" "$2" && chown -h "$(stat -c %u:%g -- "$1")" "$2"
  else
    cp -a -- "$1" "$2"
  fi
}

# Runs a call that saves a file whose content the operation leaves alone. So does the undo.
attributes() {
  item=
  "$@"
  [ -z "$item" ] || : >"$item.attributes"
}

file_and_folder() {
  [ -z "${1%/*}" ] || file "${1%/*}"
  file "$1"
}

# Saves the file to which a path leads.
followed() {
  if real=$(suil_real "$1" && echo .); then file "${real%.}"; else other "file $1"; fi
}

# Saves the owners in a folder, and the modes of the folders in it. Its files may be in use, so their content stays.
owners() {
  file "$1"
  [ ! -d "$item.was" ] || (suil_enter "$1"; owners_here) >"$item.owners"
}
owners_here() {
  find . -xdev -mindepth 1 ! -path '*
*' -exec stat -c '%u:%g %a %n' {} +
}
# shellcheck disable=SC2154 # restore-path.sh sets $path
put_owners() {
  suil_check_chown "$locks"
  owners_here >"$item.are"
  grep -vxF -f "$item.are" "$item.owners" | while IFS= read -r line; do
    owner=${line%% *} line=${line#* }
    mode=${line%% *} inside=$path/${line#* ./}
    suil_is "$inside" || continue
    (
      suil_enter "${inside%/*}"
      chown -h "$owner" "./${inside##*/}"
      ! suil_is_folder "./${inside##*/}" || { suil_down "${inside##*/}"; chmod "$mode" .; }
    ) || exit 1
  done
}
# Whether something is mounted at a path or in it, or at a folder above the path that is $2 or in $2.
has_mounts() {
  # That file escapes these characters. For names with a newline, a mount is assumed.
  case $1 in *"
"*) return 0 ;; esac
  set -- "$(escaped "$1")" "$(escaped "${2:-$1}")"
  while read -r _ mount_point _; do
    case $mount_point in
      "$1" | "$1"/*) return 0 ;;
      "$2" | "$2"/*) case $1 in "$mount_point"/*) return 0 ;; esac ;;
    esac
  done </proc/self/mounts
  return 1
}
escaped() { printf '%s\n' "$1" | sed 's/\\/\\134/g; s/ /\\040/g; s/	/\\011/g'; }

# Saves the thing $1 with a resource's own script $4, once for the id $2. $3 says when it is restored.
scripted() {
  [ ! -e "$undo/$2.script" ] || return 0
  copying
  if printf '%s\n' "$4" >"$undo/$2.script" && run_script "$2" save 120; then
    item_count=$((item_count + 1))
    printf '%s %s\n' "$2" "$1" >"$undo/$operation.$item_count.$3"
    echo "$entry" >"$undo/$operation.$item_count.entry"
  else
    other "$1"
  fi
}
# Calls the function $2 of the script $1, for at most $3 seconds. A new shell hides the functions of this one.
run_script() {
  limit=$3
  # shellcheck disable=SC2016,SC2154 # a script for that shell; HostPrograms sets the prelude
  set -- /bin/sh -ec "$suil_prelude"'
    saved=$0/$1.saved suil_function=$2 booting=$3
    left() { printf "%s\n" "$*" >>"$0/left"; }
    save() { false; }
    restore() { false; }
    forget() { :; }
    . "$0/$1.script"
    "$suil_function" "$@"' "$undo" "$1" "$2" "${booting:+--no-block}"
  ! has timeout || set -- timeout -k 10 "$limit" "$@"
  "$@" </dev/null >/dev/null 2>&1
}

# Records a change that cannot be undone.
other() { printf '%s\n' "$1" >>"$undo/others"; stays; }
# The apply itself saves its handlers: undoing the change notifies them again.
handler() { unflushed=yes; }
not_again() { rm -f "$undo/$operation.handler"; }

# Notes what the operation $1 has left, so that later changes by others can be told from it. $2 is its status. If
# it is a group that has failed, $3 lists the entries that it has finished.
ended() {
  operation=$1
  [ ! -e "$undo/$operation.paths" ] || xargs -0 stat -c '%s %Y %n' <"$undo/$operation.paths" >"$undo/$operation.stats"
  absent_ended "$2"
  homes_ended
  for item in "$undo/$operation".*.tree; do
    [ ! -e "$item" ] || [ -e "${item%.tree}.user" ] || (item=${item%.tree}; folder_ended "$2")
  done
  for item in "$undo/$operation".*.path; do
    [ -e "$item" ] || break
    item=${item%.path}
    status=$2
    if read -r of <"$item.entry" && is_selected "$3" "$of"; then status=0; fi
    [ ! -e "$item.original" ] || original_ended "$status"
    [ ! -e "$item.resolved" ] || resolved_ended "$status"
    [ ! -e "$item.untouched" ] || rm -f "$item.untouched"
    [ "$status" = 0 ] || ! is_untouched || : >"$item.untouched"
  done
  [ "$2" != 0 ] || [ ! -e "$undo/$operation.listens" ] || logged_errors <"$undo/$operation.listens"
} 2>/dev/null

# ---- Undoing

# Reports something that the undo could not take back.
left() { printf '%s\n' "$*" >>"$undo/left"; }
# Prints the items that have a file with the suffix $1, unless a power failure has cut their copies short.
saved() {
  # shellcheck disable=SC2012 # these names have only digits, letters and dots
  ls "$undo" | sed -n "s/\.$1\$//p" | while read -r one; do
    [ ! -e "$undo/${one%%.*}.saving" ] || [ -s "$undo/${one%%.*}.saving" ] || continue
    echo "$one"
  done
}

# Restores all paths. If $1 is not empty, also those that were restored before.
put_files() {
  [ ! -e "$undo/accounts" ] || note_accounts
  restore_paths all "$1"
  [ ! -e "$undo/accounts" ] || keep_accounts
}

# Runs the scripts of resources that restore at the time $1, for the entries $2 or for all. The last operation comes first.
put_scripted() {
  for saved_item in $(saved "$1" | sort -t . -k 1,1nr -k 2,2n); do
    is_selected "${2:-all}" "$(cat "$undo/$saved_item.entry")" || continue
    read -r id what <"$undo/$saved_item.$1"
    run_script "$id" restore 1000 || { left "$what"; cat "$undo/$saved_item.entry" >>"$undo/unrestored"; }
  done
}

# Runs the same handlers as after any other change of these files. While the host starts, they are left pending for its
# next apply.
put_handlers() {
  for saved_item in $(saved handler | sort -n); do
    [ -z "$booting" ] && run_handler "$undo/$saved_item" && continue
    grep -v -e '/restart ' -e '/reload ' "$undo/$saved_item.pays" >>"$undo/owed"
    [ -n "$booting" ] || left "handler $(head -n 1 "$undo/$saved_item.pays")"
  done
  set_pending "$(sort -u "$undo/owed")"
}
# Runs the handler whose files start with $1, as its user and with its input.
run_handler() {
  user=$(cat "$1.user")
  script="${suil_prelude}set -e
umask 022
$(cat "$1.handler")"
  if [ -z "$user" ]; then set -- "$1" /bin/sh -c "$script"
  elif has runuser; then set -- "$1" runuser -s /bin/sh -c "$script" "$user"
  else set -- "$1" su -s /bin/sh -c "$script" "$user"
  fi
  input=$1
  shift
  ! has timeout || set -- timeout 120 "$@"
  base64 -d <"$input.input" | "$@"
}

# Undoes everything, and prints a line for each change that it cannot undo. $booting is set while the host starts.
put_back() {
  {
    stop_services
    put_files ''
    put_scripted early
    ! has_systemd || reload_units
    put_handlers
    put_services
    put_scripted late
    put_packages
    restored=$(restore_memory all)
    suil_flush_all
  } >/dev/null 2>&1
  for file in others left notes; do
    [ ! -e "$undo/$file" ] || awk '!seen[$0]++' "$undo/$file"
  done
  if [ -e "$undo/keep" ]; then
    forget_scripted
    mv "$undo" "$state/kept.${undo##*.}"
    echo "the old files are in $state/kept.${undo##*.}"
  fi
  forget
}

# ---- Undoing on the host itself, without suil

readonly units boot_unit="$units/suil-undo.service" boot_link="$units/sysinit.target.wants/suil-undo.service"

# Makes the host undo the apply before its services start, if it restarts before the apply is confirmed.
at_start() {
  [ -d "$units" ] && [ -w "$units" ] && { has_systemd || [ "$units" = "$state" ]; } || return 0
  [ -d "${boot_link%/*}" ] || mkdir -p "${boot_link%/*}"
  cat >"$boot_unit" <<EOF
[Unit]
Description=Undo an apply of suil that was not confirmed
DefaultDependencies=no
RequiresMountsFor=$undo
After=local-fs.target
Before=sysinit.target network-pre.target shutdown.target
Conflicts=shutdown.target
ConditionPathExists=$undo/undo.sh
# The lock is in /run, which is empty after a restart.
ConditionPathExists=!$locks/lock

[Service]
Type=oneshot
ExecStart=/bin/sh $undo/undo.sh start
TimeoutStartSec=300
EOF
  ln -sf "../${boot_unit##*/}" "$boot_link"
  ! has_selinux || restorecon "$boot_unit" "${boot_link%/*}" "$boot_link"
}

# Removes everything that this script has created, and ends the process that waits.
forget() {
  if read -r watcher 2>/dev/null <"$undo/watcher" && grep -qF "$undo" "/proc/$watcher/cmdline" 2>/dev/null; then
    kill -- "-$watcher" || kill "$watcher"
  fi
  forget_scripted
  rm -f "$undo/undo.sh" "$boot_unit" "$boot_link"
  rmdir "${boot_link%/*}"
  rm -rf "$undo"
  sweep_files_lists
  ! has_selinux || label_state
} 2>/dev/null

# Copies have the labels of their files, which only the undo needs. Those that it could not restore keep them.
label_state() {
  restorecon "$state"
  set --
  for stored in "$state"/*; do
    case $stored in "$state"/kept.* | "$state"/aside | "$state"/undo.*) ;; *) set -- "$@" "$stored" ;; esac
  done
  restorecon -R -i "$@" || :
}

forget_scripted() {
  set -- "$undo"/*.script
  [ ! -e "$1" ] || grep -l forget "$@" | while IFS= read -r script; do
    script=${script##*/}
    run_script "${script%.script}" forget 20
  done
}

# Starts to protect the apply whose shell has the process ID $1. If $2 is 0, the host never undoes it by itself.
begin() {
  [ "$2" != 0 ] || return 0
  [ ! -e "$state/owed" ] || cp "$state/owed" "$undo/owed"
  at_start
  if has setsid; then set -- setsid /bin/sh "$0" watch "$1" "$2"; else set -- /bin/sh "$0" watch "$1" "$2"; fi
  (trap '' HUP; exec "$@") &
  echo "$!" >"$undo/watcher"
}

# Succeeds if the shell of the apply still runs. The shell holds the lock with descriptor 9.
# shellcheck disable=SC3013 # every shell has -ef
is_running() { [ "/proc/$shell/fd/9" -ef "$locks/lock" ]; }

# Waits until the apply is confirmed, or until suil was silent for $2 seconds. This time starts only when no operation
# runs and suil sends no more signs of life.
watch() {
  shell=$1 seconds_left=$2
  while sleep 1; do
    [ -e "$0" ] || exit 0
    if is_running && { [ ! -s "$undo/idle" ] || [ ! -s "$undo/silent" ]; }; then
      seconds_left=$2
      echo yes >"$undo/silent"
    else
      seconds_left=$((seconds_left - 1))
      [ "$seconds_left" -gt 0 ] || break
    fi
  done
  while is_running; do kill -KILL "$shell"; done
  exec 9>>"$locks/lock"
  # If this fails, another apply has connected in the meantime and confirmed this one.
  flock -n 9 && [ -e "$0" ] || exit 0
  echo 'suil on the host itself, which undoes an apply that was not confirmed' >"$locks/lock"
  alone
}
# Undoes the apply, and leaves a report for the next run.
alone() {
  # Otherwise forget would end this process.
  rm -f "$undo/watcher"
  # This is written at the start, since suil may connect again before the end.
  date -u '+%Y-%m-%d %H:%M:%S UTC' >"$state/undone"
  rest=$(put_back 9>&-)
  [ -z "$rest" ] || printf '%s\n' "$rest" >>"$state/undone"
  ! has logger || logger -t suil "undid an apply that was not confirmed${rest:+, except: $rest}"
}

# shellcheck disable=SC2034 # the parts of this script and the calls use $nl
booting='' nl='
'

# The calls of this script:
#   begin PID SECONDS        protect the apply of that shell
#   save OPERATION KIND      save what the calls on standard input name
#   ended OPERATION STATUS   note what the operation has left
#   back                     restore some entries: see going-back.sh
#   now                      undo the whole apply
#   forget                   the apply is confirmed
# It calls itself with put, to restore one item, and with watch. systemd calls start.
case $1 in
  save)
    operation=$2 kind=$3 item_count=0
    entry='' unflushed='' copied='' saved_path='' saved_entry=''
    calls=$(cat)
    open_queue "$calls"
    eval "$calls"
    copy_queued
    saved_all
    ;;
  ended) ended "$2" "$3" "${4:-}" ;;
  put)
    set -e
    put "$2"
    ;;
  back)
    go_back || exit
    put_failed_sockets >/dev/null 2>&1 || :
    ;;
  begin) begin "$2" "$3" ;;
  forget) forget ;;
  now)
    put_back
    [ -z "$restored" ] || echo "$restored"
    ;;
  watch) watch "$2" "$3" ;;
  start)
    booting=yes
    alone
    ;;
esac
