# `section SCRIPT` runs a script in a subshell, between two lines that start with the mark $m.
# shellcheck shell=sh
umask 077
section() {
  # shellcheck disable=SC2154 # set earlier: $m
  printf '%s begin\n' "$m"
  ( s=$1; shift; eval "$s" ) </dev/null
  printf '\n%s end %s\n' "$m" "$?"
}
