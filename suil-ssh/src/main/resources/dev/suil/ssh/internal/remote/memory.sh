# Prints what this host remembers of earlier applies, as JSON. A file of more than 12 MiB is not from suil. It is cut, so
# that suil refuses it as damaged.
state=${SUIL_NODE_STATE:-/var/lib/suil}/state.json
if [ -f "$state" ]; then
  head -c 12582912 "$state"
fi
