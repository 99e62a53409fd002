# `section SCRIPT` runs a script in a subshell, between two lines that start with the mark $m. `shared SCRIPT` runs it in
# this shell.
# shellcheck disable=SC2154 # set earlier: $m
# shellcheck shell=sh
umask 077
section() {
  printf '%s begin\n' "$m"
  ( s=$1; shift; eval "$s" ) </dev/null
  printf '\n%s end %s\n' "$m" "$?"
}
shared() {
  printf '%s begin\n' "$m"
  { s=$1; shift; eval "$s"; } </dev/null
  printf '\n%s end %s\n' "$m" "$?"
}
