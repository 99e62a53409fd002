# Keeps the arguments that suil_has finds. Ends the script if none is left.
# shellcheck shell=sh
for name do
  shift
  ! suil_has "$name" || set -- "$@" "$name"
done
[ $# -gt 0 ] || exit 0
