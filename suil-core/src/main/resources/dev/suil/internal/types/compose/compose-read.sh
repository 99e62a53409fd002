# Asks the engine about the application $name. These functions change nothing. The folder $state holds:
#   engine      docker or podman
#   applied/    the last version that worked: its settings, containers, files, the digests of the files, and its
#               parts with their digests (inputs) and with copies (files/)
#   previous/   a copy of that from the start of this apply
#   unfinished  exists while the containers may differ from applied/. It lists the secrets and parts that have changed
#   data        the volumes and host paths to which the containers could ever write
#   secrets     the files that suil wrote for secrets
# An application that an older suil put into /var/lib/suil stays there. ComposeBoot fixes the folder in its script.
# shellcheck disable=SC2154 # set earlier: $name, $engine
# shellcheck shell=sh
state=${SUIL_NODE_STATE:-/var/lib/suil}/compose/$name
[ -d "$state" ] || [ ! -d "/var/lib/suil/compose/$name" ] || state=/var/lib/suil/compose/$name
suil_has() { command -v "$1" >/dev/null 2>&1; }
suil_has_systemd() { [ -d /run/systemd/system ]; }
# An application stays with its engine, which has its volumes.
suil_find_engine() {
  if [ -s "$state/engine" ]; then read -r engine <"$state/engine"
  elif [ -n "$engine" ]; then :
  elif suil_has dockerd; then engine=docker
  elif suil_has podman; then engine=podman
  elif suil_has docker; then engine=docker
  fi
}
suil_engine_runs() {
  [ -n "$engine" ] && suil_has "$engine" || return 1
  [ "$engine" = docker ] && suil_has dockerd || return 0
  # A query would start it through its socket.
  if suil_has_systemd; then
    case $(systemctl show -p LoadState,ActiveState docker.service) in
      *=not-found* | *=active*) return 0 ;;
      *) return 1 ;;
    esac
  fi
  [ -e /var/run/docker.pid ]
}
suil_ids() { "$engine" ps -aq --filter "label=com.docker.compose.project=$name"; }

# Prints for each container: service, name, status, image ID, image, digest of its settings, restarts, and flags.
# The flag w means that it has run and can write to a volume; a, that such a volume has no name.
suil_containers() (
  ids=$(suil_ids) || exit 1
  [ -n "$ids" ] || exit 0
  label='index .Config.Labels'
  format="{{$label \"com.docker.compose.service\"}}|{{.Name}}|{{.State.Status}}|{{.Image}}|{{.Config.Image}}"
  format="$format|{{$label \"com.docker.compose.config-hash\"}}{{$label \"io.podman.compose.config-hash\"}}"
  format="$format|{{.RestartCount}}|{{range .Mounts}}{{if .RW}}{{.Type}}:{{.Name}},{{end}}{{end}}"
  format="$format|{{$label \"com.docker.compose.oneoff\"}}|{{.State.ExitCode}}|{{json .State}}"
  # shellcheck disable=SC2086 # a list of IDs
  all=$("$engine" container inspect --format "$format" $ids) || exit 1
  printf '%s\n' "$all" | awk -F '|' '
    # Containers of `compose run` are not a part of the application.
    $1 !~ /^[A-Za-z0-9._-]+$/ || $9 == "True" || $2 ~ /_tmp[0-9]+$/ { next }
    {
      sub(/^\//, "", $2); sub(/^sha256:/, "", $4); flags = "-"
      if ($3 ~ /^(created|configured|initialized)$/) status = "stopped"
      else {
        if ($8 ~ /(^|,)(volume|bind):/) flags = "w"
        if (match($8, /volume:[0-9a-f]+,/) && RLENGTH == 72) flags = "wa"
        if ($3 ~ /^(paused|restarting)$/) status = $3
        else if ($3 != "running") status = $10 == 0 ? "ended" : "stopped"
        else if ($0 ~ /"Health(check)?":[{]"Status":"unhealthy"/) status = "unhealthy"
        else status = $0 ~ /"Health(check)?":[{]"Status":"starting"/ ? "starting" : "running"
      }
      print $1, $2, status, $4, ($5 == "" ? "-" : $5), ($6 == "" ? "-" : $6), $7, flags
    }' | sort
)

# Prints the name and the present ID of each image in the list of containers $1.
suil_image_ids() (
  names=$(awk '!seen[$5]++ { print $5 }' "$1")
  set -f
  # shellcheck disable=SC2086 # a list of names
  if ids=$("$engine" image inspect --format '{{.Id}}' $names); then
    set -- $ids
    for image in $names; do echo "$image ${1#sha256:}"; shift; done
  else
    for image in $names; do
      ! id=$("$engine" image inspect --format '{{.Id}}' "$image") || echo "$image ${id#sha256:}"
    done
  fi
) 2>/dev/null

# Compares the containers with those of the last apply. Prints for each service: name, status, image and flags.
suil_services() (
  now=$(suil_containers) || exit 1
  applied=$state/applied/containers
  {
    [ ! -s "$applied" ] || { sed 's/^/was /' "$applied"; suil_image_ids "$applied" | sed 's/^/image /'; }
    printf '%s\n' "$now" | sed '/./s/^/is /'
  } | awk '
    $1 == "was" { applied = 1; wanted[$2]++; id[$2] = $5; image[$2] = $6; digest[$2] = $7; flags[$2] = $9; status[$2] = "" }
    $1 == "image" { tagged[$2] = $3 }
    $1 == "is" {
      found[$2]++; is = $4; flags[$2] = $9
      if (!($2 in wanted)) { image[$2] = $6; if (applied) is = "undeclared" }
      else if ($5 != id[$2] || (image[$2] in tagged) && $5 != tagged[image[$2]]) is = "other-image"
      else if ($7 != digest[$2] || found[$2] > wanted[$2]) is = "other-settings"
      if (status[$2] ~ /^(running|starting)?$/ || is ~ /^other/) status[$2] = is
    }
    END {
      for (one in status) {
        if (found[one] < wanted[one] && status[one] !~ /^other/) status[one] = "missing"
        print one, status[one], image[one], flags[one]
      }
    }'
)

suil_files_are_applied() (
  [ -s "$state/applied/sums" ] && [ ! -e "$state/unfinished" ] && cd "$folder" && sha256sum -c "$state/applied/sums"
) >/dev/null 2>&1

# Prints the volumes and host paths of the application that still exist.
suil_data() {
  [ -e "$state/data" ] || return 0
  while IFS='|' read -r volume source; do
    [ ! -d "$source" ] && [ ! -f "$source" ] || printf '%s\n' "${volume:-$source}"
  done <"$state/data"
}
