# Prints the state, version and providers of the packages in $names. A name that is provided can also be a real
# package; apt is asked only then.
# shellcheck shell=sh
LC_ALL=C; export LC_ALL
arch=$(dpkg --print-architecture) || exit 1
printf 'arch\t%s\n' "$arch"
# shellcheck disable=SC2154 # set earlier: $names
found=$(dpkg-query -W -f '${Package}\t${Architecture}\t${db:Status-Status}\t${Version}\t${Provides}\t${db:Status-Want}\n' |
awk -F '\t' -v arch="$arch" -v names="$names" '
  BEGIN { n = split(names, list, " "); for (i = 1; i <= n; i++) want[list[i]] = 1 }
  $1 in want && $3 == "installed" { there[$1] = 1 }
  $1 in want { print "is\t" $1 "\t" $2 "\t" $3 "\t" $4 }
  $1 in want && $6 == "hold" { print "held\t" $1 "\t" $2 }
  $3 == "installed" && $5 != "" && ($2 == arch || $2 == "all") {
    n = split($5, given, ",")
    for (i = 1; i <= n; i++) {
      sub(/^ */, "", given[i]); sub(/[ (:].*/, "", given[i])
      if (given[i] in want) { print "provides\t" given[i] "\t" $1; provided[given[i]] = 1 }
    }
  }
  END { for (name in provided) if (!(name in there)) others = others " " name; print "#" others }')
printf %s "${found%#*}"
suil_real() {
  apt-cache madison -- "$@" 2>/dev/null | awk '$NF == "Packages" && !seen[$1]++ { print $1 }' | while read -r name; do
    printf 'real\t%s\t%s\n' "$name" "$(apt-get -s -q install -- "$name" 2>/dev/null </dev/null |
      awk '$1 == "Remv" { printf "%s%s", comma, $2; comma = ", " }')"
  done
}
# shellcheck disable=SC2086 # a list of names
[ -z "${found##*#}" ] || suil_real ${found##*#}
