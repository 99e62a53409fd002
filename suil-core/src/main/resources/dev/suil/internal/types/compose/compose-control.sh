# The commands of the application's unit. Needs compose-back.sh.
# shellcheck disable=SC2154 # set earlier
# shellcheck shell=sh
# The host has undone an apply before the engine ran.
[ "$1" != start ] || (suil_back "$state/undone")
[ -d "$state/applied" ] || exit 0
suil_use_settings "$state/applied"
case $1 in
  start)
    suil_find_program
    [ -n "$(suil_containers | suil_faults)" ] || exit 0
    if suil_containers | suil_faults | grep -q ' missing$'; then
      suil_up
    else
      suil_compose start || :
      suil_await
    fi
    ;;
  stop)
    suil_find_engine
    suil_engine_runs || exit 0
    suil_stop_application
    ;;
  reload)
    suil_find_program
    suil_up all
    ;;
esac
