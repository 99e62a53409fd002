# Prints the ports that listen on other addresses than loopback, and the lines of the rule files in $folder.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $folder
set -- "$folder"/*.nft
[ -e "$1" ] || set --
# The firewall always accepts the answers of DHCP servers.
{ ss -ltun || netstat -ltun; } 2>/dev/null | LC_ALL=C awk '
  FILENAME ~ /\.nft$/ { name = FILENAME; sub(/.*\//, "", name); sub(/\.nft$/, "", name); print "rule/" name "/" $0; next }
  $1 ~ /^(tcp|udp)/ {
    address = $2 ~ /^[0-9]/ ? $4 : $5
    port = address; sub(/.*:/, "", port)
    port = port "/" substr($1, 1, 3)
    if (address !~ /^(\[?(::ffff:)?127\.|\[?::1\]?:)|%lo:/ && port ~ /^[0-9]/ && port !~ /^(68|546)\/udp/) print port
  }' - "$@" || exit 1
echo end
