# `suil_keeping_folders COMMAND NAME...` runs COMMAND, which removes these packages. Their folders stay if they have an owner or a
# mode of their own. Many packages set those only at their first installation, so a folder that dpkg makes again would lack them.
# shellcheck shell=sh
suil_keeping_folders() (
  removal=$1
  shift
  # dpkg leaves a folder that is not empty, and still removes it in a purge.
  marks=$(dpkg-query -L -- "$@" 2>/dev/null | sort -u | while IFS= read -r path; do
    [ ! -d "$path" ] || [ -L "$path" ] || [ "$(stat -c %u:%g:%a -- "$path")" = 0:0:755 ] || printf '%s\n' "$path/.suil-keep"
  done)
  each_mark() { printf '%s\n' "$marks" | while IFS= read -r mark; do [ -z "$mark" ] || "$1" -- "$mark" 2>/dev/null || :; done; }
  trap 'each_mark rmdir' EXIT
  trap 'exit 1' HUP INT TERM
  each_mark mkdir
  "$removal"
)
