# Tests the new nginx.conf $new as if the default site were gone. That site must stay if the test fails.
# shellcheck disable=SC2154
# shellcheck shell=sh
[ -e /etc/nginx/sites-enabled/default ] || exec nginx -t -q -c "$new"
sites=$(mktemp) copy=$(mktemp /etc/nginx/.nginx.conf.XXXXXX)
trap 'rm -f "$sites" "$copy"' EXIT
for site in /etc/nginx/sites-enabled/*; do
  [ "${site##*/}" = default ] || echo "include \"$site\";"
done >"$sites"
sed "s|include /etc/nginx/sites-enabled/\*;|include $sites;|" "$new" >"$copy"
said=$(nginx -t -q -c "$copy" 2>&1) || { sed "s|$copy|the new nginx.conf|g" >&2; exit 1; } <<END
$said
END
