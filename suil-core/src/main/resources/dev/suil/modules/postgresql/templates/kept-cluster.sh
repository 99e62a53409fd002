# Prints which cluster to use for each version that the host has, and for any other: {"15":"15","other":"15"}.
# shellcheck shell=sh

# Prints the version of the newest cluster main that this module has configured, unless the data is in that of $version.
kept() {
  [ ! -e "/etc/postgresql/$version/main/conf.d/settings.conf" ] || return 0
  for file in /etc/postgresql/*/main/conf.d/settings.conf; do
    old=${file%/conf.d/*}
    if [ ! -e "$file" ] || [ ! -e "$old/postgresql.conf" ]; then continue; fi
    # pg_upgradecluster marks the cluster whose data it has moved.
    if [ -e "/etc/postgresql/$version/main/postgresql.conf" ] && grep -qs ^manual "$old/start.conf"; then continue; fi
    echo "$file"
  done | cut -d / -f 4 | sort -n | tail -n 1
}

printf '{'
for folder in /etc/postgresql/*/main; do
  [ -d "$folder" ] || continue
  version=${folder%/main}
  version=${version##*/}
  used=$(kept)
  printf '"%s":"%s",' "$version" "${used:-$version}"
done
version=other
printf '"other":"%s"}' "$(kept)"
