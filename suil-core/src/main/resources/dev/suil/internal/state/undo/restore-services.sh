# A part of undo.sh: saves and restores the state of services.
# shellcheck disable=SC2154,SC2034 # undo.sh has the variables
# shellcheck shell=sh

# Saves a service under its own name. A socket and its service change each other's state, so both are saved.
service() {
  has_systemd || { one_service "$1"; return; }
  # shellcheck disable=SC2046 # a list of units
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

# Stops units that did not run before, and disables new units, while their unit files still exist.
stop_services() {
  [ -e "$undo/services" ] || return 0
  while read -r unit active enabled; do
    [ -n "$enabled" ] || ! has_systemd || systemctl disable -- "$unit" </dev/null
    if [ "$active" = active ]; then ! has_systemd || systemctl reset-failed -- "$unit"
    elif has_systemd; then
      # The service of a socket would keep its port.
      served=$(systemctl -q is-active -- "$unit" && served_by "$unit")
      # shellcheck disable=SC2086 # a list of units, or none
      systemctl ${booting:+--no-block} stop -- "$unit" $served
    elif has rc-service; then rc-service "$unit" stop
    fi </dev/null
  done <"$undo/services"
}
# Sets $now_active and $now_enabled for the service $1.
read_service() {
  # shellcheck disable=SC2046 # two words at most
  set -- $(service_state "$1")
  now_active=${1:-} now_enabled=${2:-}
}
put_units() {
  while read -r unit active enabled; do
    read_service "$unit"
    [ "$now_enabled" = "$enabled" ] || case $enabled in
      enabled | disabled) systemctl unmask -- "$unit"; systemctl "${enabled%d}" -- "$unit" ;;
      masked) systemctl mask -- "$unit" ;;
    esac </dev/null || left "service $unit"
  done <"$list"
  # Sockets come first, because starting one stops its service.
  { grep '\.socket ' "$list"; grep -v '\.socket ' "$list"; } | while read -r unit active enabled; do
    read_service "$unit"
    case $active in
      "$now_active") ;;
      active) start_unit "$unit" ;;
      *) systemctl ${booting:+--no-block} stop -- "$unit" ;;
    esac </dev/null || left "service $unit"
  done
}
start_unit() {
  # A socket cannot start while its service runs.
  [ -n "$booting" ] || for served in $(served_by "$1"); do
    suil_pause "$served"
    suil_end_orphans "$served"
    systemctl reset-failed -- "$served"
  done
  suil_end_orphans "$1"
  systemctl reset-failed -- "$1"
  systemctl ${booting:+--no-block} start -- "$1"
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
    read_service "$unit"
    if has rc-service; then
      case $enabled in
        "$now_enabled") ;;
        enabled) rc-update -q add "$unit" default ;;
        *) rc-update -q -a del "$unit" ;;
      esac
      case $active in
        "$now_active") ;;
        active) rc-service "$unit" start ;;
        *) rc-service "$unit" stop ;;
      esac
    fi </dev/null || left "service $unit"
  done <"$list"
}
