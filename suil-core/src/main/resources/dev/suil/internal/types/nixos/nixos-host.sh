# `suil_nixos SYSTEM PATH...` prints the state of a NixOS host, and the store paths that it lacks.
# shellcheck shell=sh
suil_if() { if "$@" >/dev/null 2>&1; then echo yes; else echo no; fi; }
suil_is_nixos() { [ -e /etc/NIXOS ] || grep -qE '^ID="?nixos' /etc/os-release; }
suil_pending() { grep -q "/$1\$" "${SUIL_NODE_STATE:-/var/lib/suil}/owed"; }
suil_will_reboot() { suil_pending reboot && [ -e "${SUIL_NODE_STATE:-/run/suil}/reboot" ]; }
suil_nixos() {
  # shellcheck disable=SC2154 # set earlier: $system_profile
  wanted=$1 profile=$(suil_target "$system_profile") running=$(suil_target /run/current-system)
  shift
  nix=$(suil_if command -v nix-store)
  echo "$nix"
  suil_if suil_is_nixos
  printf '%s\n' "$profile" "$running"
  [ "$running" = "$wanted" ] || [ ! -f "$running/switch-inhibitors" ] || tr -d '\r\n' <"$running/switch-inhibitors"
  echo
  suil_boot /run/booted-system
  # shellcheck disable=SC2154 # set earlier: $activation
  suil_if suil_pending "$activation"
  suil_if suil_will_reboot
  { df -Pk /nix/store || df -Pk /; } 2>/dev/null | { read -r _; read -r _ _ _ free _; echo "$free"; }
  [ "$nix" = no ] || [ -z "$running" ] || [ "$running" = "$wanted" ] || nix-store -qR "$running" || exit
  echo end
  # Nix would create a store that does not exist yet.
  if [ "$nix" = no ] || [ ! -d /nix/var/nix/db ]; then
    for path do echo "$path"; done
  elif [ "$profile" != "$wanted" ]; then
    nix-store --check-validity --print-invalid "$@" || exit
  fi
  echo end
}
