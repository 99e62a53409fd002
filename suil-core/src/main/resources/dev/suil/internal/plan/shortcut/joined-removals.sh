# `suil_remove_all TYPE FOLDER ./NAME...` removes files, links or empty folders with one command. It declines if one of
# them is not as planned, so that its own operation deals with it. See JoinedRemovals.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $declined, $cut_off
removed=0
# Until a command runs, nothing has been tried. That includes a folder which cannot be entered safely.
failure=$declined
trap '[ $? = 0 ] || exit "$failure"' EXIT
trap 'trap - EXIT; exit 143' HUP INT TERM
mounts=
while read -r _ point _; do mounts="$mounts $point "; done </proc/self/mounts
suil_can_go() {
  case $mounts in *" ${PWD%/}${2#.} "*) return 1 ;; esac
  case $1 in
    link) [ -L "$2" ] ;;
    # Not even root may write an immutable file.
    file) [ -f "$2" ] && [ ! -L "$2" ] && [ -w "$2" ] ;;
    *)
      suil_is_folder "$2" && [ -w "$2" ] || return 1
      for entry in "$2"/* "$2"/.[!.]* "$2"/..?*; do ! suil_is "$entry" || return 1; done
      ;;
  esac
}
suil_remove_all() {
  type=$1
  suil_enter "$2"
  shift 2
  for name do suil_can_go "$type" "$name" || exit 1; done
  failure=$cut_off
  why=$(if [ "$type" = directory ]; then exec rmdir -- "$@"; else exec rm -f -- "$@"; fi 2>&1) || suil_stopped "$@"
  failure=$declined removed=$((removed + $#))
  suil_finished "$removed"
}
# The command goes on after a name that it cannot remove. If a later one is gone, the reports cannot say so.
suil_stopped() {
  while [ $# -gt 0 ] && ! suil_is "$1"; do
    removed=$((removed + 1))
    shift
  done
  suil_finished "$removed"
  for name do suil_is "$name" || suil_fail "$why"; done
  failure=$declined
  exit 1
}
