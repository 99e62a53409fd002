# Adds $service to the default runlevel, unless it is in a runlevel.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $service
for link in /etc/runlevels/*/"$service"; do [ ! -L "$link" ] || exit 0; done
rc-update -q add "$service" default
