# Saves and restores the generation of a NixOS host and its active system.
# shellcheck disable=SC2154 # undo.sh sets the variables
# shellcheck shell=sh
set +e
profile=/nix/var/nix/profiles/system old_root=/nix/var/nix/gcroots/suil-undo
save() {
  running=$(readlink /run/current-system) && ln -sfn "$running" "$old_root"
  printf '%s\n' "$(readlink "$profile")" "$running" >"$saved"
}
# Returns to the old system. The new generation is deleted, so that no rollback and no boot menu offers it.
restore() {
  { read -r old; read -r running; } <"$saved"
  old=$(echo "$old" | tr -cd 0-9) new=$(readlink "$profile" | tr -cd 0-9) goal=switch
  [ -z "$booting" ] || goal=boot
  if [ "$old" != "$new" ]; then
    { nix-env -p "$profile" --switch-generation "$old" && nix-env -p "$profile" --delete-generations "$new"; } ||
      left 'the NixOS generation'
  fi
  activate "$running" "$goal" || {
    left "the NixOS system: its activation ended with status $?"
    # This needs no boot loader, so it restores the network even if /boot is full.
    [ -n "$booting" ] || activate "$running" test
  }
  # The old generation may have been waiting for the next boot.
  # shellcheck disable=SC3013 # the shell of NixOS is bash
  [ "$old" = "$new" ] || [ -z "$old" ] || [ "$profile" -ef "$running" ] || activate "$profile" boot || left 'the boot loader'
}
activate() { NIXOS_NO_CHECK=1 timeout -k 10 300 "$1/bin/switch-to-configuration" "$2"; }
forget() { rm -f "$old_root"; }
