# `suil_needs NAME` prints what else the removal of a package takes away, by apt's simulation. `needs` marks a package that
# depends on it, and `with` one that was installed automatically and is then no longer needed. `lost` marks those of
# them, and NAME, that no repository in the index has.
# shellcheck shell=sh
LC_ALL=C; export LC_ALL
installed='' named=''
suil_simulated() {
  said=$(apt-get -s -q -o APT::AutoRemove::SuggestsImportant=false "$@" 2>&1 </dev/null) || { echo "$said" >&2; return 1; }
  printf '%s\n' "$said" | awk '$1 == "Remv" { print $2 }'
}
suil_needs() {
  echo "of $1"
  dpkg-query -W -f '${db:Status-Status}\n' -- "$1" 2>/dev/null | grep -q '^installed' || return 0
  [ -n "${unneeded+set}" ] || unneeded=$(suil_simulated autoremove) || exit 1
  # apt finds no solution if a held package depends on it.
  holds=
  others=$(suil_simulated remove -- "$1" 2>/dev/null) ||
    { holds=--ignore-hold; others=$(suil_simulated "$holds" remove -- "$1"); } || exit 1
  others=$(printf '%s\n' "$others" | grep -vxF -e "$1")
  own=
  if [ -n "$others" ]; then
    # Its own plugins depend on it too. They are the ones that go when it counts as installed automatically.
    marks=$(mktemp) || exit 1
    cat /var/lib/apt/extended_states >"$marks" 2>/dev/null
    apt-mark -o Dir::State::extended_states="$marks" auto -- "$1" >/dev/null &&
      own=$(suil_simulated -o Dir::State::extended_states="$marks" autoremove)
    rm -f "$marks"
  fi
  for other in $others; do
    printf '%s\n' "$own" | grep -qxF -e "$other" && echo "with $other" || echo "needs $other"
  done
  all=$(suil_simulated ${holds:+"$holds"} remove --auto-remove -- "$1")
  installed="$installed $1" named=$(printf '%s\n' "$named" "$all")
  for other in $all; do
    printf '%s\n' "$1" "$others" "$unneeded" | grep -qxF -e "$other" || echo "with $other"
  done
  for index in /var/lib/apt/lists/*_Packages*; do break; done
  [ -e "$index" ] && [ -n "$all" ] || return 0
  # shellcheck disable=SC2086 # a list of names
  offered=$(apt-cache madison -- $all 2>/dev/null | awk '$NF == "Packages" { print $1 }')
  for other in $all; do
    printf '%s\n' "$offered" | grep -qxF -e "$other" || echo "lost $other"
  done
}
# After the last `suil_needs`, prints `shares NAME PACKAGE` for each package that only several of these names need.
# shellcheck disable=SC2046,SC2086 # lists of names
suil_shared() {
  set -- $installed
  [ $# -gt 1 ] || return 0
  shared=$(suil_simulated remove --auto-remove -- "$@" | grep -vxF -e "$named" -e "$unneeded") || return 0
  for name; do
    without=$(suil_simulated remove --auto-remove -- $(printf '%s\n' "$@" | grep -vxF -e "$name"))
    printf '%s\n' "$shared" | grep -vxF -e "$without" | while read -r other; do echo "shares $name $other"; done
  done
}
