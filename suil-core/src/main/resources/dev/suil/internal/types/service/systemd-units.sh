# Prints the state of each unit in the arguments. systemctl show reports a script in /etc/init.d as generated; only
# is-enabled reports if it starts at boot. An indirect unit starts at boot if the units in its Also= do.
# The lines of unit-judge.sh come first.
# shellcheck shell=sh
LC_ALL=C; export LC_ALL
suil_also() {
  on='' off=''
  for other in $(systemctl cat -- "$1" 2>/dev/null | sed -n 's/^[[:space:]]*Also[[:space:]]*=//p'); do
    case $(systemctl is-enabled -- "$other" 2>/dev/null) in enabled) on=1 ;; disabled) off=1 ;; esac
  done
  case $on:$off in 1:) echo enabled ;; 1:1) echo enabled-partly ;; :1) echo disabled ;; *) echo indirect ;; esac
}
# Whether a generator would make the unit when systemd reloads.
suil_has_source() {
  case $1 in
    *.mount | *.automount | *.swap)
      [ -n "$(find /etc/fstab -newer /run/systemd/generator 2>/dev/null)" ]
      return
  esac
  base=${1%.service}
  [ ! -x "/etc/init.d/$base" ] || return 0
  case $base in *@*) base=${base%%@*}@ ;; esac
  for folder in /etc/containers/systemd /usr/share/containers/systemd /run/containers/systemd; do
    [ -d "$folder" ] || continue
    for file in "$base.container" "$base.kube" "${base%-*}.${base##*-}"; do
      for path in "$folder/$file" "$folder"/*/"$file"; do [ ! -e "$path" ] || return 0; done
    done
    ! grep -rqsxF "ServiceName=$base" "$folder" || return 0
  done
  return 1
}
# Whether the unit is the quadlet of a container that no other unit starts at boot.
suil_is_unwanted() {
  for link in /run/systemd/generator/*.wants/"$1" /run/systemd/generator/*.requires/"$1"; do
    [ ! -L "$link" ] || return 1
  done
  grep -qsE '^\[X-(Container|Kube)\]' "/run/systemd/generator/$1"
}
# systemd calls a unit enabled if only its alias is there, although nothing starts it at boot then.
suil_lacks_link() {
  case $1 in *@*) return 1 ;; esac
  for folder in /etc/systemd/system /usr/lib/systemd/system /lib/systemd/system; do
    for link in "$folder/$1" "$folder"/*.wants/"$1" "$folder"/*.requires/"$1"; do [ ! -L "$link" ] || return 1; done
  done
  systemctl cat -- "$1" 2>/dev/null | grep '^WantedBy=' | tail -n 1 | grep -q '=[[:space:]]*[[:alnum:]]'
}
suil_units() {
  # In a chroot, systemctl succeeds without an answer.
  units=$(suil_show "$@") || [ ! -d /run/systemd/system ] || return 1
  case $units in *LoadState=*) ;; *) echo not-running; return 0 ;; esac
  suil_judge_shown "$@" <<END
$units

END
  while IFS= read -r line; do
    case $line in
      '') [ $# = 0 ] || shift;;
      LoadState=not-found) ! suil_has_source "$1" || line=LoadState=to-generate;;
      UnitFileState=generated)
        line=UnitFileState=$(systemctl is-enabled -- "$1" 2>/dev/null) || :
        ! suil_is_unwanted "$1" || line=UnitFileState=generated-unwanted;;
      UnitFileState=enabled) ! suil_lacks_link "$1" || line=UnitFileState=enabled-partly;;
      UnitFileState=indirect) line=UnitFileState=$(suil_also "$1");;
      *State=*) ;;
      *) continue;;
    esac
    printf '%s\n' "$line"
  done <<END
$units

END
}
suil_units "$@"
