# Copies the cluster $version/main to the folder $new if it has no databases or tables yet. The copy of any other would lack
# the latest writes. The handler starts it there.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier
old=$(perl -MPgCommon -e 'print PgCommon::cluster_data_directory(@ARGV)' "$version" main)
unit=postgresql@$version-main
# The objects of users have numbers from 16384 up.
if [ ! -d "$old/base" ] || [ "$(find "$new" -mindepth 1 ! -name lost+found 2>/dev/null)" ] ||
  [ "$(find "$old/base" "$old/pg_tblspc" -printf '%f\n' | sort -n | tail -n 1 | sed 's/[^0-9].*//')" -ge 16384 ]; then
  echo "data_directory has no cluster: stop $unit, and copy it with cp -aT $old $new" >&2
  exit 1
fi
install -d -o postgres -g postgres -m 700 "$new" && systemctl stop "$unit" || exit
cp -a "$old/." "$new" || { systemctl start "$unit"; exit 1; }
