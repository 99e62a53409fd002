# Prints the state, version and providers of the packages in $names.
# shellcheck shell=sh
LC_ALL=C; export LC_ALL
arch=$(dpkg --print-architecture) || exit 1
printf 'arch\t%s\n' "$arch"
# shellcheck disable=SC2154 # set earlier: $names
dpkg-query -W -f '${Package}\t${Architecture}\t${db:Status-Status}\t${Version}\t${Provides}\t${db:Status-Want}\n' |
awk -F '\t' -v arch="$arch" -v names="$names" '
  BEGIN { n = split(names, list, " "); for (i = 1; i <= n; i++) want[list[i]] = 1 }
  $1 in want { print "is\t" $1 "\t" $2 "\t" $3 "\t" $4 }
  $1 in want && $6 == "hold" { print "held\t" $1 "\t" $2 }
  $3 == "installed" && $5 != "" && ($2 == arch || $2 == "all") {
    n = split($5, given, ",")
    for (i = 1; i <= n; i++) {
      sub(/^ */, "", given[i]); sub(/[ (:].*/, "", given[i])
      if (given[i] in want) print "provides\t" given[i] "\t" $1
    }
  }'
