# Prints the packages that apk has installed. See PackageList.
# shellcheck shell=sh
awk '
  /^P:/ { name = substr($0, 3) }
  /^V:/ { print "is\t" name "\t" substr($0, 3) }
  /^p:/ {
    n = split(substr($0, 3), given, " ")
    for (i = 1; i <= n; i++) { sub(/=.*/, "", given[i]); print "provides\t" given[i] "\t" name }
  }' /lib/apk/db/installed || exit 1
