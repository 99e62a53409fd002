# Stops $service, if it exists.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $service
rc-service --exists "$service" || exit 0
rc-service "$service" stop </dev/null
