# Prints the version of the newest cluster main that this module has configured, unless the data is in that of $version.
# shellcheck disable=SC2154
# shellcheck shell=sh
[ ! -e "/etc/postgresql/$version/main/conf.d/settings.conf" ] || exit 0
for file in /etc/postgresql/*/main/conf.d/settings.conf; do
  old=${file%/conf.d/*}
  if [ ! -e "$file" ] || [ ! -e "$old/postgresql.conf" ]; then continue; fi
  # pg_upgradecluster marks the cluster whose data it has moved.
  if [ -e "/etc/postgresql/$version/main/postgresql.conf" ] && grep -qs ^manual "$old/start.conf"; then continue; fi
  echo "$file"
done | cut -d / -f 4 | sort -n | tail -n 1
