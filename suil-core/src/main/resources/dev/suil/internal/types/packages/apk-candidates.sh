# Prints the newer versions that apk offers. See PackageList.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $names
# shellcheck disable=SC2086 # split into words on purpose
apk version -l '<' $names 2>/dev/null | awk '
  $2 == "<" { name = $1; sub(/-[^-]*-r[0-9]+$/, "", name); print "candidate\t" name "\t" $3 }'
