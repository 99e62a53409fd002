# Removes $service from all runlevels.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $service
for link in /etc/runlevels/*/"$service"; do
  [ -L "$link" ] || continue
  runlevel=${link#/etc/runlevels/}
  rc-update -q del "$service" "${runlevel%/*}"
done
