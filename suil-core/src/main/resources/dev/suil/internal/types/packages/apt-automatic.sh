# Lists packages that apt installed as dependencies. Architecture-independent packages are listed with the host's
# architecture. Only those in $names are listed.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $names
[ ! -e /var/lib/apt/extended_states ] || awk -v names="$names" '
  BEGIN { n = split(names, list, " "); for (i = 1; i <= n; i++) want[list[i]] = 1 }
  $1 == "Package:" { name = $2 }
  $1 == "Architecture:" { arch = $2 }
  $1 == "Auto-Installed:" && $2 == 1 && name in want { print "automatic\t" name "\t" arch }
' /var/lib/apt/extended_states
