# Activates $system. If $goal is auto, it switches now unless the system needs a reboot.
# shellcheck shell=sh
if [ "$goal" = auto ]; then
  goal=switch
  # shellcheck disable=SC2154 # set earlier: $system
  [ "$(suil_boot "$system")" = "$(suil_boot /run/booted-system)" ] || goal=boot
fi
"$system/bin/switch-to-configuration" "$goal" || { status=$?; [ "$status" = 100 ] || exit "$status"; }
