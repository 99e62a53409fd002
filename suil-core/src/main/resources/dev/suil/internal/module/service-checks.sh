# The include "suil/service-checks.sh" of modules: checks to make before a systemd service gets another folder or port.
# This text passes through the template engine, and `validate` replaces a percent sign that is followed by an s.
# shellcheck shell=sh
# Arguments: UNIT FOLDER, and "opened" if a drop-in is about to add the folder to ReadWritePaths.
suil_can_write() (
  unit=$1 folder=$2 opened=${3:-}
  [ -d "$folder" ] || { echo "$folder is not a folder: create it for $unit" >&2; exit 1; }
  set --
  for name in User Group SupplementaryGroups ProtectSystem ProtectHome PrivateTmp ReadWritePaths ReadOnlyPaths \
    InaccessiblePaths BindPaths; do
    value=$(systemctl show -P "$name" "$unit")
    [ -z "$value" ] || [ "$opened$name" = openedProtectSystem ] || set -- "$@" -p "$name=$value"
  done
  # If systemd cannot run the test, there is no answer, and no refusal.
  answer=$(systemd-run -q --pipe --collect -E "FOLDER=$folder" -E "INODE=$(stat -Lc %d:%i "$folder")" "$@" /bin/sh 2>/dev/null <<'END'
[ "$(stat -Lc %d:%i "$FOLDER")" = "$INODE" ] || { echo hidden; exit; }
[ -w "$FOLDER" ] && [ -x "$FOLDER" ] || echo closed
END
  ) || exit 0
  case $answer in
    hidden) echo "$unit cannot reach $folder: its unit hides /home, /root and perhaps /tmp, or a folder above is closed to it" ;;
    closed) echo "$unit cannot write to $folder: give it to the user $(systemctl show -P User "$unit"), outside of /usr and /etc" ;;
    *) exit 0 ;;
  esac >&2
  exit 1
)
# Arguments: UNIT PORT, for a service that does not run as root.
suil_can_listen() (
  first=$(cat /proc/sys/net/ipv4/ip_unprivileged_port_start 2>/dev/null) || exit 0
  case $2 in '' | 0 | *[!0-9]*) exit 0 ;; esac
  [ "$2" -lt "$first" ] || exit 0
  ! systemctl show -P AmbientCapabilities "$1" | grep -q cap_net_bind_service || exit 0
  ! ss -Hltnp "sport = :$2" 2>/dev/null | grep -q "pid=$(systemctl show -P MainPID "$1")," || exit 0
  echo "$1 may not listen on port $2: choose one from $first up" >&2
  exit 1
)
# Arguments: UNIT OLD NEW. Succeeds if the file or folder NEW lacks data that OLD has, or that the running service may add.
suil_leaves_data() (
  [ "$(realpath -m -- "$2")" != "$(realpath -m -- "$3")" ] || exit 1
  [ "$(stat -Lc %d:%i "$2" 2>/dev/null)" != "$(stat -Lc %d:%i "$3" 2>/dev/null || echo none)" ] || exit 1
  case $(systemctl is-active "$1") in inactive | failed) ;; *) exit 0 ;; esac
  files() { find -H "$2" -type f -printf "$1 %Ts %P\n" 2>/dev/null; }
  { files new "$3"; files old "$2"; } | awk '
    { name = substr($0, length($1 $2) + 3) }
    $1 == "new" { copied[name] = $2; next }
    !(name in copied) || copied[name] < $2 { lacks = 1 }
    END { exit !lacks }'
)
