# Puts the edited file in place, if it has changed. Fails if the kernel refused a value.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $was, $name, $status
if [ "$(cat lines; echo .)" != "$(cat "$was"; echo .)" ]; then
  mv lines "./new/$name"
  [ "$was" = /dev/null ] || suil_keep "$was" "./new/$name"
  suil_place "$name"
fi
: >changed
# shellcheck disable=SC2086 # a number
exit $status
