# Prints the ports that listen on other addresses than loopback, those that containers publish, and the lines of the
# rule files in $folder.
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
engines=
[ ! -e /run/docker.pid ] || engines=docker
[ ! -d /run/libpod ] || engines="$engines podman"
for engine in $engines; do
  # This is only for warnings, so an engine that hangs or fails must not stop the run.
  timeout 10 "$engine" ps --format '{{.Ports}}' 2>/dev/null | awk -F ', *' '{
    for (i = 1; i <= NF; i++) if ($i !~ /^(127\.|\[?::1\]?:)/ && match($i, /:[0-9]+(-[0-9]+)?->[0-9-]+\/(tcp|udp)$/)) {
      port = substr($i, RSTART + 1); sub(/->.*\//, "/", port); print "published/" port
    }
  }'
done
[ -z "$engines" ] || for link in /sys/class/net/*/brif/veth*; do
  bridge=${link%/brif/*} bridge=${bridge##*/}
  case $bridge in '*' | docker* | br-* | podman* | cni-podman*) ;; *) echo "bridge/$bridge" ;; esac
done
echo end
