# Prints the state of the application $name. Needs compose-read.sh. See ComposeStates.
# shellcheck disable=SC2154,SC1091 # set earlier: $state; a file of the host
# shellcheck shell=sh
suil_find_engine
folder='' settings='' applied=no runs=no
if [ -s "$state/applied/settings" ]; then
  IFS= read -r settings <"$state/applied/settings"
  . "$state/applied/settings"
  ! suil_files_are_applied || applied=yes
fi
! suil_engine_runs || runs=yes
[ -s "$state/engine" ] && own=yes || own=no
printf '%s\n' "engine $engine" "own $own" "runs $runs" "applied $applied" "folder $folder" "settings $settings"
if [ "$runs" = yes ]; then
  found=$(suil_services) || exit 1
  [ -z "$found" ] || printf '%s\n' "$found" | sed 's/^/service /'
fi
suil_data | while IFS= read -r line; do printf 'data %s\n' "$line"; done
# Secrets that wait for their first containers are not an application yet.
[ ! -e "$state/secrets" ] || { [ -e "$state/unfinished" ] && [ -z "$settings" ]; } || while IFS= read -r line; do
  [ ! -e "$line" ] || printf 'secret %s\n' "$line"
done <"$state/secrets"
echo end
