# Sets $goal to boot if NixOS would refuse to switch to $system. SwitchInhibitors has the same rule.
# shellcheck disable=SC2016,SC2154,SC2034 # Nix code is quoted; the activation sets and reads the variables
# shellcheck shell=sh
if [ -f "$system/switch-inhibitors" ] && [ -f /run/current-system/switch-inhibitors ]; then
  [ "$(nix-instantiate --eval --argstr old "$(cat /run/current-system/switch-inhibitors)" \
    --argstr new "$(cat "$system/switch-inhibitors")" --expr '{ old, new }: with builtins;
      let a = fromJSON old; b = fromJSON new; in intersectAttrs b a != intersectAttrs a b')" != true ] || goal=boot
fi
