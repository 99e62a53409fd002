# Prints the accounts with one of $names that were not made for an application, with their homes.
# shellcheck disable=SC2154
# shellcheck shell=sh
while IFS=: read -r name _ _ _ _ home _; do
  case " $names " in *" $name "*) [ "$home" = "/var/lib/app/$name" ] || echo "$name ($home)" ;; esac
done </etc/passwd
