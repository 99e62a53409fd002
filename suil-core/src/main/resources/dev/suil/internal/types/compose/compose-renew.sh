# Carries out the edits that `up` ignores: of builds, networks and profiles. Needs compose-change.sh.
# shellcheck disable=SC2154,SC2086 # set earlier: $state, $parts and the settings; lists of names
# shellcheck shell=sh
# Reads changes. Prints the names of those of the kind $1. The name + stands for all.
suil_of_kind() { sed -n "s/^$1 //p"; }
suil_is_in() { printf '%s\n' "$2" | grep -qxF -e "$1"; }

# Prints the services that must have no container.
suil_idle_services() (
  active=
  ! grep -qs COMPOSE_PROFILES "$folder/.env" || active=$(suil_compose config --services 2>/dev/null) || :
  suil_parts service idle | while read -r service why; do
    [ "$why" = profile ] && suil_is_in "$service" "$active" || echo "$service"
  done
)

# Builds the images whose definition or files are among the changes $1, or whose name has moved to another image.
suil_build() (
  edited=$(printf '%s\n' "$1" | suil_of_kind build; suil_services | awk '$2 == "other-image" { print $1 }')
  # Without a Dockerfile, the compose program pulls the image. One that has disappeared is a mistake.
  built=$({ printf '%s\n' "$inputs"; cat "$state/applied/inputs" 2>/dev/null || :; } |
    sed -n 's/^build \([^ ]*\) recipe .*/\1/p')
  for service in $(suil_parts build text | cut -d ' ' -f 1); do
    if suil_is_in "$service" "$idle" || ! suil_is_in "$service" "$built" || ! suil_is_in "$service" "$edited"; then
      continue
    fi
    # Podman's cache overlooks an argument that only ENV or LABEL uses.
    fresh=
    if [ "$engine" = podman ] && suil_is_in "build $service" "$(suil_changed_parts "$inputs" 'text|file')"; then fresh=--no-cache; fi
    # An old podman-compose only prints the status of the build.
    if ! output=$(suil_compose build $fresh ${service#+} 2>&1) ||
      { [ "$program" = podman-compose ] && printf '%s\n' "$output" | grep -q '^exit code: [1-9]'; }; then
      printf '%s\n' "$output" | tail -n 20 >&2
      suil_stop_with "cannot build the image of $(echo "the service $service" | sed 's/the service +/a service/')"
    fi
  done
)

# Prints the networks that the application has created, and that must be created again for the changes $1.
suil_stale_networks() (
  edited=$(printf '%s\n' "$1" | suil_of_kind network; suil_open_networks)
  [ -n "$edited" ] || exit 0
  for network in $("$engine" network ls --format '{{.Name}}' --filter "label=com.docker.compose.project=$name"); do
    if suil_is_in "$network" "$edited" || suil_is_in + "$edited"; then echo "$network"; fi
  done
)
# Prints the networks that are declared as internal, but are not.
suil_open_networks() {
  suil_parts network internal | while read -r network _; do
    [ "$("$engine" network inspect --format '{{.Internal}}' "$network" 2>/dev/null)" != false ] || echo "$network"
  done
}
suil_members() { "$engine" ps -aq --filter "network=$1" --filter "label=com.docker.compose.project=$name"; }
suil_is_shared() { [ "$("$engine" ps -aq --filter "network=$1" | wc -l)" != "$(suil_members "$1" | wc -l)" ]; }

# Fails if one of the changes $1 cannot take effect. Without the inputs of an earlier apply, a change is only a guess.
suil_refuse_changes() (
  [ -e "$state/applied/inputs" ] || set -- ''
  for volume in $(printf '%s\n' "$1" | suil_of_kind volume); do
    if grep -qF "volume $volume text " "$state/applied/inputs" && suil_parts volume text | cut -d ' ' -f 1 |
      grep -qxF -e "$volume" && "$engine" volume inspect "$volume" >/dev/null 2>&1; then
      suil_stop_with "the volume $volume keeps the driver and options that it was created with: give it another name"
    fi
  done
  own=$(suil_stale_networks "$1")
  for network in $(printf '%s\n' "$1" | suil_of_kind network; suil_open_networks); do
    suil_parts network used | cut -d ' ' -f 1 | grep -qxF -e "$network" || continue
    "$engine" network inspect "$network" >/dev/null 2>&1 || continue
    if ! suil_is_in "$network" "$own"; then
      suil_stop_with "the network $network needs new settings, but this application did not create it: remove it, or declare it as external"
    elif suil_is_shared "$network"; then
      suil_stop_with "the network $network needs new settings, but other containers use it: disconnect them, or give it another name"
    fi
  done
)

# Removes the networks that are stale. Their containers only stop, so that new ones get their unnamed volumes.
suil_remove_stale_networks() (
  for network in $(suil_stale_networks "$(cat "$state/unfinished")"); do
    ! suil_is_shared "$network" || continue
    members=$(suil_members "$network")
    if [ -n "$members" ]; then
      "$engine" container inspect $members --format 'service {{index .Config.Labels "com.docker.compose.service"}}' \
        >>"$state/unfinished"
      "$engine" stop $members
      for member in $members; do "$engine" network disconnect -f "$network" "$member"; done
    fi
    "$engine" network rm "$network"
  done >/dev/null
)
suil_remove_idle_containers() (
  for service in $idle; do
    names=$(suil_containers | awk -v service="$service" '$1 == service { print $2 }')
    [ -z "$names" ] || { "$engine" stop $names && "$engine" rm -f $names; } >/dev/null
  done
)
