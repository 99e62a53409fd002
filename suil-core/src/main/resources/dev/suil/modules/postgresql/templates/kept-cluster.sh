# Prints the version of the newest cluster main that this module has configured, unless that of $version is one of them.
# shellcheck disable=SC2154
# shellcheck shell=sh
[ ! -e "/etc/postgresql/$version/main/conf.d/settings.conf" ] || exit 0
for file in /etc/postgresql/*/main/conf.d/settings.conf; do
  [ ! -e "$file" ] || [ ! -e "${file%/conf.d/*}/postgresql.conf" ] || echo "$file"
done | cut -d / -f 4 | sort -n | tail -n 1
