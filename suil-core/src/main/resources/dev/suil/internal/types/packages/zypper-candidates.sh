# Prints the newer versions that zypper offers. See PackageList.
# shellcheck shell=sh
{ zypper --quiet --non-interactive --no-refresh list-updates 2>/dev/null || echo unknown; } | awk -F '|' '
  $0 == "unknown"
  NF >= 6 && $1 ~ /^v/ {
    for (i = 3; i <= 5; i++) gsub(/ /, "", $i)
    sub(/^[0-9]+:/, "", $5)
    print "candidate\t" $3 "\t" $5
  }'
