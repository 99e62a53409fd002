# Reports how far a group has come. See GroupReports.
# shellcheck shell=sh
# shellcheck disable=SC2154 # apply.sh sets $suil_progress, $suil_journal and $suil_entries
suil_count=0
suil_finished() {
  [ -n "${suil_progress:-}" ] || return 0
  suil_done=
  while [ "$suil_count" -lt "$1" ]; do
    suil_done="$suil_done ${suil_entries%% *}" suil_entries=${suil_entries#* } suil_count=$((suil_count + 1))
  done
  # A full disk must not fail the group.
  echo "$1" >"$suil_progress" || true >"$suil_progress" || :
  [ -n "$suil_done" ] || return 0
  [ ! -e "$suil_journal" ] || printf '\ndone%s\n' "$suil_done" >>"$suil_journal" || :
  printf '\nsuil: finished %s\n' "$1"
} 2>/dev/null
suil_part_failed() {
  [ -z "${suil_progress:-}" ] || echo failed >>"$suil_progress" || :
} 2>/dev/null
