# Saves what an apply is about to change, in the folder of this script, and undoes the apply if it is not confirmed. The
# functions of FolderScripts come before this script, so it is also safe in folders of other users.
# shellcheck shell=sh disable=SC2154,SC2034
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

# Saves a path. For a folder, only the owner and mode are saved.
file() {
  # Several edits of one file share its copy.
  if [ "$kind" = shortcut ] && [ "$1" = "$saved_path" ] && [ "$entry" != "$saved_entry" ]; then
    echo "$entry" >>"$undo/$n.$k.entry"
    return
  fi
  saved_entry=$entry
  item=$undo/$n.$((k = k + 1))
  saved_path=$1 unflushed=yes
  printf '%s' "$1" >"$item.path"
  echo "$entry" >"$item.entry"
  printf '%s\0' "$1" >>"$undo/$n.paths"
  find_missing "$1"
  if [ -n "$missing" ]; then
    printf '%s' "$missing" >"$item.new"
  else
    copying
    (copy "$1") || rm -rf "$item.was"
  fi
}
# Sets $missing to the shortest part of the path $1 that does not exist.
find_missing() {
  missing= above=$1
  while ! suil_is "${above:-/}"; do
    missing=$above above=${above%/*}
  done
}
# A power failure can cut a copy short. So the copies of an operation count only once its file "saving" has content.
copying() {
  unflushed=yes copied=yes
  true >"$undo/$n.saving"
}
# Puts everything on the disk that the undo needs. Only then may the operation start.
saved_all() {
  [ -n "$unflushed" ] || return 0
  if [ -e "$undo/flushed" ] || [ ! -e "$boot_unit" ]; then suil_flush "$undo"; else suil_flush "$undo" "$units"; fi
  true >"$undo/flushed"
  [ -n "$copied" ] || return 0
  if echo yes >"$undo/$n.saving"; then suil_flush_files "$undo/$n.saving"; else rm -f "$undo/$n.saving"; suil_flush "$undo"; fi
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
put_owners() {
  suil_check_chown "$locks"
  owners_here >"$item.are"
  grep -vxF -f "$item.are" "$item.owners" | while IFS= read -r line; do
    owner=${line%% *} line=${line#* }
    mode=${line%% *} entry=$path/${line#* ./}
    suil_is "$entry" || continue
    (
      suil_enter "${entry%/*}"
      chown -h "$owner" "./${entry##*/}"
      ! suil_is_folder "./${entry##*/}" || { suil_down "${entry##*/}"; chmod "$mode" .; }
    ) || exit 1
  done
}
# Whether something is mounted at a path or in it, or at a folder above the path that is $2 or in $2.
has_mounts() {
  # That file escapes these characters. For names with a newline, a mount is assumed.
  case $1 in *"
"*) return 0 ;; esac
  set -- "$(escaped "$1")" "$(escaped "${2:-$1}")"
  while read -r _ at _; do
    case $at in
      "$1" | "$1"/*) return 0 ;;
      "$2" | "$2"/*) case $1 in "$at"/*) return 0 ;; esac ;;
    esac
  done </proc/self/mounts
  return 1
}
escaped() { printf '%s\n' "$1" | sed 's/\\/\\134/g; s/ /\\040/g; s/	/\\011/g'; }

account_files='passwd shadow group gshadow subuid subgid'
# Saves the account files once, and the name of a user or group that is new.
accounts() {
  [ -e "$undo/accounts" ] || for name in $account_files; do
    file "/etc/$name"
    : >"$item.whole"
  done
  printf '%s\n' "$1" >>"$undo/accounts"
}
# Sets $home for the user $1, who is local or is added by this operation.
find_home() {
  [ -n "$known_homes" ] || known_homes=$nl$(cut -d : -f 1,6 /etc/passwd)$nl
  home=
  case $known_homes in *"$nl$1:"*)
    set -f
    IFS=$nl
    for line in $known_homes; do case $line in "$1:"*) home=${line#*:}; break ;; esac; done
    unset IFS
    set +f
  esac
}

# Saves a user who is added or changed. A new user's home is created too: $2, or the default of useradd.
user() {
  accounts "$1"
  find_home "$1"
  [ -z "$home" ] || return 0
  [ -n "$2$homes" ] || homes=$(useradd -D | sed -n 's/^HOME=//p')
  home=${2:-$homes/$1}
  known_homes=$known_homes$1:$home$nl
  suil_is "$home" || { tree "$home"; printf '%s\n' "$1" >"$item.user"; }
}
# Saves a path such as ~ann/.ssh/known_hosts with the function $1.
in_home() {
  name=${2%%/*}
  find_home "${name#?}"
  [ -n "$home" ] || home=$(getent passwd -- "${name#?}" | cut -d : -f 6)
  at=${home%/}${2#"$name"}
  [ -z "$home" ] || [ -z "$at" ] || "$1" "$at"
}

# Saves a service under its own name. A socket and its service change each other's state, so both are saved.
service() {
  has_systemd || { one_service "$1"; return; }
  set -- $(systemctl show -p Id,TriggeredBy -- "$1" | sed 's/^[^=]*=//')
  one_service "$1"
  for unit; do
    for served in $(served_by "$unit"); do one_service "$unit"; one_service "$served"; done
  done
}
# Prints the service to which a socket passes all its connections.
served_by() {
  case $1 in *.socket) [ "$(suil_property Accept "$1")" != no ] || suil_property Triggers "$1" ;; esac
}
one_service() {
  ! cut -d ' ' -f 1 "$undo/services" 2>/dev/null | grep -qxF -e "$1" || return 0
  was=$(service_state "$1") unflushed=yes
  case $was in inactive*) ! has_systemd || [ -z "$(suil_orphans "$1")" ] || was=${was#in} ;; esac
  printf '%s %s\n' "$1" "$was" >>"$undo/services"
}
# Prints if a service runs, and if it starts at boot.
service_state() {
  if has_systemd; then
    systemctl show -p ActiveState,UnitFileState -- "$1" |
      sed -n 's/^ActiveState=\(active\|activating\|reloading\)$/active/p; s/^ActiveState=.*/inactive/p; s/^UnitFileState=//p' | tr '\n' ' '
  elif has rc-service; then
    ! rc-service -q "$1" status >/dev/null 2>&1 || active=active
    for link in /etc/runlevels/*/"$1"; do [ ! -L "$link" ] || enabled=enabled; done
    printf '%s %s' "${active:-inactive}" "${enabled:-disabled}"
  fi
}

packages() { [ -e "$undo/packages" ] || { installed >"$undo/packages"; unflushed=yes; }; }
# Prints the name and version of each package.
installed() {
  if has dpkg-query; then dpkg-query -W -f '${db:Status-Status} ${binary:Package} ${Version}\n' | sed -n 's/^installed //p'
  elif has apk; then sed -n '/^P:/{s///;h;};/^V:/{s///;H;g;s/\n/ /p;}' /lib/apk/db/installed
  elif has pacman; then pacman -Q
  elif has rpm; then
    # A host can have several versions of a package, such as its kernels.
    rpm -qa --qf '%{NAME} %{VERSION}-%{RELEASE}\n' | sort | awk '{ v[$1] = v[$1] "," $2 } END { for (n in v) print n, substr(v[n], 2) }'
  fi
}
install_again() {
  if has apt-get; then DEBIAN_FRONTEND=noninteractive apt-get -y -q --no-install-recommends -o DPkg::Lock::Timeout=60 \
    -o APT::Cmd::Pattern-Only=true install -- "$@"
  elif has apk; then apk add -- "$@"
  elif has pacman; then pacman -S --noconfirm -- "$@"
  # Older versions of dnf5 refuse `--`.
  elif has dnf; then dnf -y install "$@"
  elif has dnf5; then dnf5 -y install "$@"
  elif has yum; then yum -y install "$@"
  elif has zypper; then zypper -n install -- "$@"
  fi
}

# Saves the thing $1 with a resource's own script $4, once for the id $2. $3 says when it is restored.
scripted() {
  [ ! -e "$undo/$2.script" ] || return 0
  copying
  if printf '%s\n' "$4" >"$undo/$2.script" && run_script "$2" save 120; then
    printf '%s %s\n' "$2" "$1" >"$undo/$n.$((k = k + 1)).$3"
    echo "$entry" >"$undo/$n.$k.entry"
  else
    other "$1"
  fi
}
# Calls the function $2 of the script $1, for at most $3 seconds. A new shell hides the functions of this one.
run_script() {
  limit=$3
  set -- /bin/sh -ec "$suil_prelude"'
    saved=$0/$1.saved suil_function=$2 booting=$3
    left() { printf "%s\n" "$*" >>"$0/left"; }
    save() { false; }
    restore() { false; }
    forget() { :; }
    . "$0/$1.script"
    "$suil_function" "$@"' "$undo" "$1" "$2" "$later"
  ! has timeout || set -- timeout -k 10 "$limit" "$@"
  "$@" </dev/null >/dev/null 2>&1
}

# Records a change that cannot be undone.
other() { printf '%s\n' "$1" >>"$undo/others"; stays; }
# The apply itself saves its handlers: undoing the change notifies them again.
handler() { unflushed=yes; }
not_again() { rm -f "$undo/$n.handler"; }

# Notes what the operation $1 has left, so that later changes by others can be told from it. $2 is its status.
ended() {
  n=$1
  [ ! -e "$undo/$n.paths" ] || xargs -0 stat -c '%s %Y %n' <"$undo/$n.paths" >"$undo/$n.stats"
  absent_ended "$2"
  homes_ended
  for item in "$undo/$n".*.tree; do
    [ ! -e "$item" ] || [ -e "${item%.tree}.user" ] || (item=${item%.tree}; folder_ended "$2")
  done
  for item in "$undo/$n".*.path; do
    [ -e "$item" ] || break
    item=${item%.path}
    [ ! -e "$item.original" ] || original_ended "$2"
    [ ! -e "$item.untouched" ] || rm -f "$item.untouched"
    [ "$2" = 0 ] || ! is_untouched || : >"$item.untouched"
  done
  [ "$2" != 0 ] || [ ! -e "$undo/$n.listens" ] || logged_errors <"$undo/$n.listens"
} 2>/dev/null

# ---- Undoing

left() { printf '%s\n' "$*" >>"$undo/left"; }
saved() {
  ls "$undo" | sed -n "s/\.$1\$//p" | while read -r one; do
    [ ! -e "$undo/${one%%.*}.saving" ] || [ -s "$undo/${one%%.*}.saving" ] || continue
    echo "$one"
  done
}

# Adds the users and groups that packages have created meanwhile: the packages stay, and need them. So does data.
keep_accounts() {
  for name in $account_files; do
    [ -e "$undo/$name.now" ] && [ -e "/etc/$name" ] || continue
    if [ -s "$undo/data-owners" ]; then grep -vxF -f "$undo/data-owners"; else cat; fi <"$undo/accounts" |
      awk -F : 'FILENAME != ARGV[3] { is[$1]; next } !($1 in is)' - "/etc/$name" "$undo/$name.now" >"$undo/more"
    cat "$undo/more" >>"/etc/$name"
  done
}

put_files() {
  [ ! -e "$undo/accounts" ] || for name in $account_files; do cp "/etc/$name" "$undo/$name.now"; done
  restore_paths all "$@"
  [ ! -e "$undo/accounts" ] || keep_accounts
}

# Runs the scripts of resources that restore at the time $1, for the entries $2 or for all. The last operation comes first.
put_scripted() {
  for at in $(saved "$1" | sort -t . -k 1,1nr -k 2,2n); do
    is_selected "${2:-all}" "$(cat "$undo/$at.entry")" || continue
    read -r id what <"$undo/$at.$1"
    run_script "$id" restore 1000 || { left "$what"; cat "$undo/$at.entry" >>"$undo/unrestored"; }
  done
}

# Runs the same handlers as after any other change of these files. While the host starts, they are left pending for its
# next apply.
put_handlers() {
  for at in $(saved handler | sort -n); do
    [ -z "$later" ] && again "$undo/$at" && continue
    grep -v -e '/restart ' -e '/reload ' "$undo/$at.pays" >>"$undo/owed"
    [ -n "$later" ] || left "handler $(head -n 1 "$undo/$at.pays")"
  done
  set_pending "$(sort -u "$undo/owed")"
}
again() {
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

# Stops units that did not run before, and disables new units, while their unit files still exist.
stop_services() {
  [ -e "$undo/services" ] || return 0
  while read -r unit active enabled; do
    [ -n "$enabled" ] || ! has_systemd || systemctl disable -- "$unit" </dev/null
    if [ "$active" = active ]; then ! has_systemd || systemctl reset-failed -- "$unit"
    elif has_systemd; then
      # The service of a socket would keep its port.
      served=$(systemctl -q is-active -- "$unit" && served_by "$unit")
      systemctl $later stop -- "$unit" $served
    elif has rc-service; then rc-service "$unit" stop
    fi </dev/null
  done <"$undo/services"
}
put_units() {
  while read -r unit active enabled; do
    set -- $(service_state "$unit")
    [ "${2:-}" = "$enabled" ] || case $enabled in
      enabled | disabled) systemctl unmask -- "$unit"; systemctl "${enabled%d}" -- "$unit" ;;
      masked) systemctl mask -- "$unit" ;;
    esac </dev/null || left "service $unit"
  done <"$list"
  # Sockets come first, because starting one stops its service.
  { grep '\.socket ' "$list"; grep -v '\.socket ' "$list"; } | while read -r unit active enabled; do
    set -- $(service_state "$unit")
    case $active in
      "$1") ;;
      active) start_unit "$unit" ;;
      *) systemctl $later stop -- "$unit" ;;
    esac </dev/null || left "service $unit"
  done
}
start_unit() {
  # A socket cannot start while its service runs.
  [ -n "$later" ] || for served in $(served_by "$1"); do
    suil_pause "$served"
    suil_end_orphans "$served"
    systemctl reset-failed -- "$served"
  done
  suil_end_orphans "$1"
  systemctl reset-failed -- "$1"
  systemctl $later start -- "$1"
}
# Starts the sockets that ran before the apply and have failed. A socket fails if its service fails too often.
put_failed_sockets() {
  [ -e "$undo/services" ] && has_systemd || return 0
  while read -r unit active _; do
    case $unit:$active in *.socket:active) ! systemctl -q is-failed -- "$unit" || start_unit "$unit" ;; esac </dev/null
  done <"$undo/services"
}
# Gives the services in the file $1, or all that were saved, their old state.
put_services() {
  list=${1:-$undo/services}
  [ -s "$list" ] || return 0
  ! has_systemd || { put_units; return; }
  while read -r unit active enabled; do
    set -- $(service_state "$unit")
    if has rc-service; then
      case $enabled in
        "${2:-}") ;;
        enabled) rc-update -q add "$unit" default ;;
        *) rc-update -q -a del "$unit" ;;
      esac
      case $active in
        "${1:-}") ;;
        active) rc-service "$unit" start ;;
        *) rc-service "$unit" stop ;;
      esac
    fi </dev/null || left "service $unit"
  done <"$list"
}

lost_packages() {
  installed >"$undo/now"
  awk 'NR == FNR { is[$1]; next } !($1 in is) { print $1 }' "$undo/now" "$undo/packages"
}
put_packages() {
  [ -s "$undo/packages" ] || return 0
  lost=$(lost_packages)
  if [ -n "$lost" ] && [ -z "$later" ]; then
    install_again $lost </dev/null
    lost=$(lost_packages)
    rm -f "$undo/left" "$undo/keep" "$undo/unrestored"
    put_files again
    put_scripted early
    put_handlers
    put_services
    put_scripted late
  fi
  for name in $lost; do left "package $name, which was removed"; done
  awk 'NR == FNR { was[$1] = $2; next } was[$1] != $2 {
    print "package " $1 (was[$1] == "" ? ", which was installed" : ", which was " was[$1] " and is " $2)
  }' "$undo/packages" "$undo/now" >>"$undo/left"
}

# Undoes everything, and prints a line for each change that it cannot undo. $later is set while the host starts.
put_back() {
  {
    stop_services
    put_files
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

readonly units boot_unit=$units/suil-undo.service boot_link=$units/sysinit.target.wants/suil-undo.service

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
  for entry in "$state"/*; do
    case $entry in "$state"/kept.* | "$state"/aside | "$state"/undo.*) ;; *) set -- "$@" "$entry" ;; esac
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
is_running() { [ "/proc/$shell/fd/9" -ef "$locks/lock" ]; }

# Waits until the apply is confirmed, or until suil was silent for $2 seconds. This time starts only when no operation
# runs and suil sends no more signs of life.
watch() {
  shell=$1 left=$2
  while sleep 1; do
    [ -e "$0" ] || exit 0
    if is_running && { [ ! -s "$undo/idle" ] || [ ! -s "$undo/silent" ]; }; then
      left=$2
      echo yes >"$undo/silent"
    else
      left=$((left - 1))
      [ "$left" -gt 0 ] || break
    fi
  done
  while is_running; do kill -KILL "$shell"; done
  exec 9>>"$locks/lock"
  # If this fails, another apply has connected in the meantime and confirmed this one.
  flock -n 9 && [ -e "$0" ] || exit 0
  echo 'suil on the host itself, which undoes an apply that was not confirmed' >"$locks/lock"
  alone
}
alone() {
  # Otherwise forget would end this process.
  rm -f "$undo/watcher"
  # This is written at the start, since suil may connect again before the end.
  date -u '+%Y-%m-%d %H:%M:%S UTC' >"$state/undone"
  rest=$(put_back 9>&-)
  [ -z "$rest" ] || printf '%s\n' "$rest" >>"$state/undone"
  ! has logger || logger -t suil "undid an apply that was not confirmed${rest:+, except: $rest}"
}

later= nl='
'
case $1 in
  save)
    n=$2 kind=$3 k=0 entry= unflushed= copied= saved_path= saved_entry= homes= known_homes=
    eval "$(cat)"
    saved_all
    ;;
  ended) ended "$2" "$3" ;;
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
    later=--no-block
    alone
    ;;
esac
