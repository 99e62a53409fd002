# Prints the newer versions that pacman offers. See PackageList.
# shellcheck shell=sh
# pacman -Qu fails in the same way if there is no newer version, and if there is no index.
[ -n "$(pacman -Slq 2>/dev/null | head -n 1)" ] || echo unknown
# shellcheck disable=SC2154 # set earlier: $names
# shellcheck disable=SC2086 # split into words on purpose
{ pacman -Qu $names 2>/dev/null || :; } | awk '$3 == "->" { print "candidate\t" $1 "\t" $4 }'
