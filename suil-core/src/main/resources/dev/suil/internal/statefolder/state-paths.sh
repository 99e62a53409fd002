# Where a host keeps its state, its lock, and the unit that undoes an apply at boot.
# shellcheck disable=SC2034 # the scripts that follow use them
# shellcheck shell=sh
state=${SUIL_NODE_STATE:-/var/lib/suil}
locks=${SUIL_NODE_STATE:-/run/suil}
units=${SUIL_NODE_STATE:-/etc/systemd/system}
