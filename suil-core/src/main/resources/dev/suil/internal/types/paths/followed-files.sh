# `suil_at PATH` prints the path that a link resolves to, and sets $at to it.
# shellcheck shell=sh
suil_at() {
  if at=$(suil_real "$1" 2>&1 && echo .); then
    at=${at%.}
    printf 'at '
    printf %s "$at" | suil_line
    echo
  else
    suil_refused no "$at"
    at=
  fi
}
