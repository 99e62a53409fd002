# Prints the newer versions that pacman offers. See PackageList.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $names
# shellcheck disable=SC2086 # split into words on purpose
{ pacman -Qu $names 2>/dev/null || :; } | awk '$3 == "->" { print "candidate\t" $1 "\t" $4 }'
