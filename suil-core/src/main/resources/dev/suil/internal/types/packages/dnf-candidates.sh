# Prints the newer versions that dnf offers. See PackageList.
# shellcheck shell=sh
dnf=$(command -v dnf || command -v yum) || exit 0
# shellcheck disable=SC2154 # set earlier: $names
# shellcheck disable=SC2086 # split into words on purpose
{ "$dnf" -q -C check-update $names 2>/dev/null || :; } | awk '
  /^Obsoleting/ { exit }
  { for (i = 1; i <= NF; i++) word[n++] = $i }
  END {
    for (i = 0; i + 2 < n; i += 3) {
      name = word[i]; sub(/\.[^.]*$/, "", name); sub(/^[0-9]+:/, "", word[i + 1])
      print "candidate\t" name "\t" word[i + 1]
    }
  }'
