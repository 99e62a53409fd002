# Prints the folder $state and the digest of its script, or "usual" if it is not moved. Needs compose-read.sh.
# shellcheck disable=SC2154 # set earlier: $state, $name
# shellcheck shell=sh
if [ "$state" = "/var/lib/suil/compose/$name" ]; then
  echo usual
else
  printf '%s\n%.64s\n' "$state" "$(sha256sum 2>/dev/null <"$state/control")"
fi
