# `suil_locks PATH...` prints what keeps even root from changing each path. A link is followed only if a slash ends
# the path. One lsattr asks for all paths; only an unusual one costs more.
# shellcheck shell=sh
LC_ALL=C; export LC_ALL
suil_flags() {
  flags=
  while read -r has _; do
    case $has in *[ia]*) flags=$flags$has ;; esac
  done <<EOF
$(lsattr -d -- "$@" 2>/dev/null)
EOF
}
suil_read_only() {
  at=$(readlink -f -- "$1")/ awk '{ gsub(/\\040/, " ", $2); point = $2 == "/" ? "/" : $2 "/" }
    index(ENVIRON["at"], point) == 1 && length(point) >= longest { longest = length(point); options = $4 }
    END { exit options !~ /^ro(,|$)/ }' /proc/self/mounts
}
suil_locks() {
  suil_flags "$@"
  any=$flags
  for f do
    if [ -L "$f" ]; then echo none; continue; fi
    if [ ! -e "$f" ]; then echo missing; continue; fi
    [ -z "$any" ] || suil_flags "$f"
    case $flags in
      *i*) echo immutable ;;
      *a*) echo append_only ;;
      *) if [ ! -w "$f" ] && suil_read_only "$f"; then echo read_only; else echo none; fi ;;
    esac
  done
}
