# Between two of its starts, podman reports a container that keeps crashing as stopped, and ignores a stop. docker-compose
# would then start its replacement beside it, and the two would fight for the port. Needs compose-back.sh.
# shellcheck disable=SC2154 # set earlier: $engine, $state
# shellcheck shell=sh
suil_stop_crashing() (
  if [ "$engine" != podman ] || suil_has podman-compose; then exit 0; fi
  now=$(suil_containers) tries=0
  while [ $((tries += 1)) -le 60 ] && printf '%s\n' "$now" | awk '$7 > 0 { any = 1 } END { exit !any }'; do
    earlier=$now
    sleep 2
    now=$(suil_containers)
    crashing=$(printf '%s\n' "$earlier" "$now" | awk '($2 in count) && $7 > count[$2] { print $2 } { count[$2] = $7 }')
    [ -n "$crashing" ] || break
    # shellcheck disable=SC2086 # a list of names
    for _ in 1 2 3 4 5; do podman stop $crashing >/dev/null 2>&1 || :; done
    now=$(suil_containers)
  done
)
suil_back_to_previous() {
  if [ "$engine" = podman ] && [ -e "$state/previous/replaced" ] && [ -z "$(suil_final_services "$state/previous")" ]; then
    suil_stop_crashing
  fi
  suil_back "$state/previous"
}
