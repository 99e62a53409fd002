# Finds the host's compose program. These functions change nothing. Needs compose-read.sh.
# shellcheck disable=SC2154,SC2086 # set earlier: $engine; $program has several words
# shellcheck shell=sh
suil_choose_program() {
  if [ "$engine" = podman ] && suil_has podman-compose; then program='podman-compose'
  elif "$engine" compose version >/dev/null 2>&1; then program="$engine compose"
  elif ! suil_has docker-compose; then program=
  elif [ "$engine" = docker ]; then program='docker-compose'
  else
    # Podman has no BuildKit, and the host may have no program docker.
    program='env DOCKER_HOST=unix:///run/podman/podman.sock DOCKER_BUILDKIT=0 COMPOSE_DOCKER_CLI_BUILD=0 docker-compose'
  fi
}
# Prints the name of $program among those of ComposeLimit.Program.
suil_program_kind() {
  if [ "$program" = podman-compose ]; then
    if podman-compose version 2>&1 | grep -qE 'composer? version:? +(0\.|1\.0\.[0-3]$)'; then echo OLD_PODMAN_COMPOSE
    else echo PODMAN_COMPOSE
    fi
  elif [ -n "$program" ] && $program version --short 2>/dev/null | grep -q '^1\.'; then echo OLD_DOCKER_COMPOSE
  else echo OTHER
  fi
}
