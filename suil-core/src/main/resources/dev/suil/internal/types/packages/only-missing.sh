# Keeps the arguments that suil_has does not find. Ends the script if none is left.
# shellcheck shell=sh
for name do
  shift
  suil_has "$name" || set -- "$@" "$name"
done
[ $# -gt 0 ] || exit 0
