# `suil_locks PATH...` prints what keeps even root from changing each path. A link is followed only if a slash ends
# the path. One lsattr asks for all paths; only an unusual one costs more.
# shellcheck shell=sh
LC_ALL=C; export LC_ALL
# The dashes tell a list of flags from the rest of a name with a line break.
suil_flags() { flags=$(lsattr -d -- "$@" 2>/dev/null | sed -n 's/^\([^ ]*[ia][^ ]*----[^ ]*\) .*/\1/p'); }
suil_read_only() {
  at=$(readlink -f -- "$1")/ awk '{ gsub(/\\040/, " ", $2); point = $2 == "/" ? "/" : $2 "/" }
    index(ENVIRON["at"], point) == 1 && length(point) >= longest { longest = length(point); options = $4 }
    END { exit options !~ /^ro(,|$)/ }' /proc/self/mounts
}
suil_unwritable() {
  if suil_read_only "$1"; then
    echo read_only
  elif [ -f "$1" ]; then
    # For a host without lsattr: the kernel refuses an immutable file with this error, and other files with another.
    case $( (: >>"$1") 2>&1) in *'not permitted'*) echo immutable ;; *) echo none ;; esac
  else
    echo none
  fi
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
      *) if [ -w "$f" ]; then echo none; else suil_unwritable "$f"; fi ;;
    esac
  done
}
