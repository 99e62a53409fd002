# Receives the system $1, whose missing paths are the other arguments. It prints "w" if it must wait for another copy,
# and "r" when it is ready. After that, its input and output belong to the daemon of Nix.
# shellcheck shell=sh
receive() {
  PATH=${PATH:+$PATH:}/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
  locks=${SUIL_NODE_STATE:-/run/suil} root=/nix/var/nix/gcroots/suil
  umask 022
  # sshd notices a lost connection only when it sends something.
  (while sleep 10 2>/dev/null && kill -0 "$$" 2>/dev/null; do echo >&2; done) </dev/null >/dev/null &
  pulse=$!
  trap 'kill "$pulse"' EXIT
  (umask 077; mkdir -p "$locks") || exit
  exec 9>>"$locks/copy"
  flock -n 9 || { printf w; flock 9; } || exit
  printf r || exit
  # The root comes first, so there is no moment at which a garbage collection could remove the complete system.
  mkdir -p "${root%/*}" && ln -sfn "$1" "$root" || exit
  shift
  trap : HUP INT TERM PIPE
  [ $# = 0 ] || nix-daemon --stdio
  status=$?
  # Complete paths stay, so that the next copy continues after them.
  trap '' HUP INT TERM PIPE
  for path in $(nix-store --check-validity --print-invalid "$@" || printf '%s\n' "$@"); do
    [ ! -e "$path" ] || nix-store --delete "$path"
  done </dev/null >/dev/null 2>&1
  exit "$status"
}
