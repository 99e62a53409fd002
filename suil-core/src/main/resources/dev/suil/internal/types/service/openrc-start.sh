# Starts $service, also after a crash.
# shellcheck shell=sh
status=0
# shellcheck disable=SC2154 # set earlier: $service
rc-service -q "$service" status >/dev/null 2>&1 </dev/null || status=$?
[ $status != 32 ] || rc-service "$service" zap </dev/null
rc-service "$service" start </dev/null
