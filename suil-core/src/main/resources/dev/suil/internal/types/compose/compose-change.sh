# Changes the containers of the application $name. No command here deletes a volume.
# Needs compose-program.sh and compose-inputs.sh.
# shellcheck disable=SC2154,SC2086 # set earlier: $state and the settings; lists of names
# shellcheck shell=sh
# With this, podman would leave its containers in the unit that runs the script.
unset INVOCATION_ID
suil_stop_with() { printf '%s\n' "$*" >&2; exit 1; }
suil_start_engine() {
  [ "$(id -u)" = 0 ] || suil_stop_with "compose runs containers only as root: remove 'as'"
  suil_find_engine
  suil_has "$engine" || suil_stop_with "${engine:-docker or podman} is not installed"
  if suil_engine_runs; then :
  elif suil_has_systemd; then systemctl --no-ask-password start docker.service
  else rc-service docker start
  fi
}
suil_find_program() {
  suil_start_engine
  suil_choose_program
  [ -n "$program" ] || suil_stop_with "$engine has no compose program: install $engine-compose"
  # Docker's programs reach podman through its socket.
  [ "$engine" = docker ] || [ "$program" = podman-compose ] || ! suil_has_systemd ||
    systemctl --no-ask-password start podman.socket
}
# The limit is for podman-compose, which waits forever for a service that never becomes healthy.
suil_compose() (
  cd "$folder" || exit 1
  limit=
  [ "$program" != podman-compose ] || [ "$1" = build ] || limit="timeout $((wait + 60))"
  PODMAN_COMPOSE_WARNING_LOGS=false $limit $program -p "$name" -f compose.yaml "$@" </dev/null
)

# Notes what the containers can write to, before they are replaced.
suil_note_data() {
  ids=$(suil_ids)
  [ -n "$ids" ] || return 0
  "$engine" container inspect $ids \
    --format '{{range .Mounts}}{{if .RW}}{{.Name}}|{{.Source}}{{println}}{{end}}{{end}}' >"$state/data.new"
  [ ! -e "$state/data" ] || cat "$state/data" >>"$state/data.new"
  grep '|/' "$state/data.new" | grep -vE '^\|/(dev|proc|run|sys|var/run)(/|$)' | sort -u >"$state/data"
  rm "$state/data.new"
}
suil_stop_containers() {
  ids=$(suil_ids)
  [ -z "$ids" ] || "$engine" stop $ids >/dev/null
}
# Stops each service before those that it depends on. With podman, Docker's programs would start its service. That
# start waits until the application's unit has stopped, so only the engine is used then.
suil_stop_application() {
  if [ "$engine" = docker ] || suil_has podman-compose; then
    suil_choose_program
    [ -z "$program" ] || suil_compose stop || :
  else
    suil_parts project stop | while read -r _ group; do
      names=$(suil_containers | awk -v group=" $group " 'index(group, " " $1 " ") { print $2 }')
      [ -z "$names" ] || "$engine" stop $names >/dev/null || :
    done
  fi
  suil_stop_containers
}
suil_remove_containers() {
  suil_note_data
  suil_stop_containers || :
  # podman refuses to remove a container that another one requires, so this takes several rounds.
  for _ in $ids; do
    rest=$(suil_ids)
    [ -n "$rest" ] || break
    "$engine" rm -f $rest >/dev/null 2>&1 || :
  done
  rest=$(suil_ids)
  [ -z "$rest" ] || "$engine" rm -f $rest >/dev/null
  # Removing a pod would delete the unnamed volumes of its containers.
  if [ "$engine" = podman ] && podman pod exists "pod_$name" && [ -z "$(podman ps -aq --filter "pod=pod_$name")" ]; then
    podman pod rm "pod_$name" >/dev/null
  fi
  # A network that other containers use stays.
  for network in $("$engine" network ls -q --filter "label=com.docker.compose.project=$name"); do
    "$engine" network rm "$network" >/dev/null 2>&1 || :
  done
}

# Adds the secrets that differ from the applied ones to the file "unfinished".
suil_note_secrets() {
  for secret in $secrets; do
    grep -qsxF "$(cd "$folder" 2>/dev/null && sha256sum "secrets/$secret" 2>/dev/null || echo none)" \
      "$state/applied/sums" || echo "$secret"
  done >>"$state/unfinished"
}
# Prints the services that `up` would not repair. A container keeps the old content of a mounted file.
suil_stale_services() {
  suil_services | awk '$2 ~ /^(other|unhealthy|paused|restarting)/ { print $1 }'
  ids=$(suil_ids)
  [ -n "$ids" ] && [ -s "$state/unfinished" ] || return 0
  "$engine" container inspect $ids \
    --format '{{index .Config.Labels "com.docker.compose.service"}}{{range .Mounts}} {{.Source}} {{end}}' |
    awk 'FILENAME != "-" { if (NF == 1) changed["/secrets/" $0 " "]; else if ($1 == "service") edited[$2]; next }
      $1 in edited || "+" in edited { print $1 }
      { for (path in changed) if (index($0, path) || index($0, "/secrets ")) print $1 }' "$state/unfinished" -
}

# Brings the containers in line with the files. With the argument "all", it replaces every container.
suil_up() {
  if [ "$program" = podman-compose ]; then suil_compose ps; else suil_compose config -q; fi >/dev/null
  idle=$(suil_idle_services)
  # Going back takes the old images, and builds none.
  if [ -n "${back_to:-}" ]; then inputs=$(cat "$back_to/inputs" 2>/dev/null) || :; else inputs=$(suil_inputs); fi
  edits=$(suil_changed_parts "$inputs" 'text|file|folder|recipe')
  if [ -z "${back_to:-}" ]; then
    suil_refuse_changes "$edits"
    suil_build "$edits"
  fi
  [ ! -d "$state/previous" ] || : >"$state/previous/replaced"
  changed=${1:-}
  suil_files_are_applied || changed=${changed:-files}
  [ ! -d "$state/applied" ] || [ "$(suil_use_settings "$state/applied"; printf %s "$folder")" = "$folder" ] || changed=all
  suil_note_secrets
  { printf '%s\n' "$edits"; suil_open_networks | sed 's/^/network /'; } | sed -nE '/^(service|network|project) /p' \
    >>"$state/unfinished"
  suil_note_data
  if [ "$program" = podman-compose ]; then suil_up_with_podman_compose; else suil_up_with_docker_compose; fi
  suil_await
  for network in $(suil_open_networks); do suil_stop_with "the network $network is not internal: remove it, and apply again"; done
  suil_record
}
# It cannot replace a single container, and its exit status says nothing about them.
suil_up_with_podman_compose() {
  if [ -n "$changed$(suil_stale_services)" ] || [ -s "$state/unfinished" ] || suil_services | grep -q ' undeclared '; then
    [ -z "$(suil_ids)" ] || suil_compose stop >/dev/null 2>&1 || :
    suil_remove_containers
  fi
  # Old versions ignore profiles.
  named=
  [ -z "$idle" ] || [ -n "$(suil_parts project includes)" ] ||
    for service in $(suil_parts service known | cut -d ' ' -f 1); do
      suil_is_in "$service" "$idle" || named="$named $service"
    done
  if [ -z "$jobs" ]; then
    suil_compose up -d $named || :
  else
    # `up` starts each container twice, which repeats a job that has ended by then.
    suil_compose up --no-start $named || :
    suil_compose start $named || :
  fi >/dev/null
}
# Only the last command starts containers, so that a job runs once.
suil_up_with_docker_compose() {
  suil_remove_idle_containers
  suil_remove_stale_networks
  if [ "$changed" = all ]; then
    suil_compose up -d --remove-orphans --force-recreate || suil_fail_with_logs
    return 0
  fi
  named=$(suil_stale_services | sort -u)
  [ -z "$named" ] || named=$(suil_compose config --services | grep -xF -e "$named") || :
  [ -z "$named" ] || suil_compose up --no-start --no-deps --remove-orphans --force-recreate $named || suil_fail_with_logs
  suil_compose up -d --remove-orphans || suil_fail_with_logs
}

# Reads containers. Prints service, status and container for each one that is not as it should be.
suil_faults() {
  awk -v services="$services" -v jobs=" $jobs " '
    NF { found[$1]; if (index(jobs, " " $1 " ") ? $3 != "ended" : $3 != "running") print $1, $3, $2 }
    END { n = split(services, all, " "); for (i = 1; i <= n; i++) if (!(all[i] in found)) print all[i], "missing" }'
}
# Waits until the containers have run for three seconds without a restart, and are healthy.
suil_await() {
  since=$(date +%s) now=$(suil_containers) restarts=0
  steady=$since
  while sleep 1; do
    earlier=$now
    now=$(suil_containers)
    faults=$(printf '%s\n' "$now" | suil_faults) time=$(date +%s)
    [ "$now" = "$earlier" ] || steady=$time
    if [ $((time - steady)) -ge 3 ]; then
      [ -n "$faults" ] || return 0
      case $faults in *' stopped '* | *' ended '* | *' missing'* | *' unhealthy '*) suil_fail_with_logs ;; esac
    fi
    restarted=$(printf '%s\n' "$earlier" "$now" | awk '($2 in count) && $7 > count[$2] { print $1, "restarting", $2 } { count[$2] = $7 }')
    [ -z "$restarted" ] || restarts=$((restarts + 1))
    # A container may need a few attempts while its database starts.
    if [ -n "$restarted" ] && [ $restarts -gt 2 ] && [ $((time - since)) -gt $((wait / 4)) ]; then
      suil_fail_with_logs "$restarted"
    elif [ $((time - since)) -gt "$wait" ] && [ -n "$faults$restarted" ]; then
      suil_fail_with_logs "$restarted"
    fi
  done
}
suil_fail_with_logs() {
  suil_note_data
  { printf '%s\n' "${1:-}"; suil_containers | suil_faults; } | awk 'NF && !seen[$1]++' |
    while read -r service status container; do
      [ -z "$container" ] || "$engine" logs --tail 10 "$container" 2>&1 | sed "s/^/$service: /"
      case $status in
        missing) echo "the service $service has no container" ;;
        ended) echo "the service $service has ended. If it is meant to, list it in jobs" ;;
        starting | running) echo "the service $service is not ready after $wait seconds. If it needs longer, raise healthy_within" ;;
        *) echo "the service $service is $status" ;;
      esac
    done >&2
  exit 1
}

# Writes the settings, files and containers as they are now into the new folder $1.
suil_snapshot() {
  rm -rf "$1"
  mkdir -p "$1/secrets"
  printf '%s\n' "$settings" >"$1/settings"
  suil_containers >"$1/containers"
  files=compose.yaml
  for secret in $secrets; do [ ! -e "$folder/secrets/$secret" ] || files="$files secrets/$secret"; done
  for file in $files; do cp -p "$folder/$file" "$1/$file"; done
  (cd "$1" && sha256sum $files >sums)
}
# Adds the parts and their digests to the folder $1. For going back, it also copies the files that the containers were
# made from, if they are small and in root's folders.
suil_record_inputs() (
  if [ -n "${back_to:-}" ]; then
    for kept in parts inputs files; do [ ! -e "$back_to/$kept" ] || cp -pR "$back_to/$kept" "$1/"; done
    touch -r "$back_to/sums" "$1/sums"
    exit 0
  fi
  printf '%s\n' "$parts" >"$1/parts"
  printf '%s\n' "$inputs" >"$1/inputs"
  mkdir "$1/files"
  suil_kept_files "$1" | while read -r number _ path; do
    if [ -n "$(find "$path" -prune -type f -size -2048)" ] && suil_alone "$path" '' 2>/dev/null; then
      cp -p "$path" "$1/files/$number"
    fi
  done
)
# Prints a number, the digest and the path of each file in the inputs of the folder $1, except those of builds.
suil_kept_files() {
  [ ! -e "$1/inputs" ] ||
    awk '$1 != "build" && $3 == "file" { sub(/^[^ ]* [^ ]* file /, ""); if (!seen[$0]++) print NR, $0 }' "$1/inputs"
}
suil_record() {
  suil_note_data
  suil_snapshot "$state/next"
  suil_record_inputs "$state/next"
  rm -rf "$state/applied"
  mv "$state/next" "$state/applied"
  for secret in $secrets; do printf '%s\n' "$folder/secrets/$secret"; done >"$state/next"
  [ ! -e "$state/secrets" ] || while IFS= read -r file; do
    grep -qxF -e "$file" "$state/next" || rm -f -- "$file"
  done <"$state/secrets"
  mv "$state/next" "$state/secrets"
  rm -f "$state/unfinished"
}
suil_use_settings() {
  IFS= read -r settings <"$1/settings"
  eval "$settings"
  parts=$(cat "$1/parts" 2>/dev/null) || :
}
