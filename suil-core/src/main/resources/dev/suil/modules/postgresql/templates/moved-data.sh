# Prints the steps of a move if the cluster $version/main would start in another folder: $new, or else that of postgresql.conf.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier
cd "/etc/postgresql/$version/main" 2>/dev/null || exit 0
old=$(perl -MPgCommon -e 'print PgCommon::cluster_data_directory(@ARGV)' "$version" main 2>/dev/null)
if [ -z "$new" ]; then
  grep -qs '^data_directory ' conf.d/settings.conf secret-settings.conf || exit 0
  new=$(sed -n "s/^ *data_directory *= *'\([^']*\)'.*/\1/p" postgresql.conf | tail -n 1)
fi
if [ -e "$old/PG_VERSION" ] && [ "$new" ] && suil_leaves_data "postgresql@$version-main" "$old" "$new"; then
  printf '%s\n' "they are in $old; to move them, stop postgresql@$version-main, make a new copy with cp -aT $old $new, and apply again"
fi
