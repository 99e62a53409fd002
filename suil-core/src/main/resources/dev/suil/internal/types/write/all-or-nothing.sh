# `suil_save NUMBER PATH` copies a file to the folder $kept, and `suil_restore NUMBER PATH` puts it back.
# shellcheck shell=sh
suil_copy() {
  # The cp of uutils 0.0.30 changes the mode of a link's target.
  if [ -L "$1" ] && cp --version 2>/dev/null | grep -q 'uutils\|^cp 0\.'; then
    ln -s -- "$(readlink -- "$1")" "$2" && chown -h "$(stat -c %u:%g -- "$1")" "$2"
  else
    cp -a -- "$1" "$2"
  fi
}
suil_save() (
  [ -d "${2%/*}" ] || exit 0
  suil_enter "${2%/*}"
  suil_is "./${2##*/}" || exit 0
  suil_stage
  suil_pin "${2##*/}"
  # shellcheck disable=SC2154 # set earlier: $was, $kept
  suil_copy "$was" "$kept/$1"
)
suil_restore() (
  [ -d "${2%/*}" ] || exit 0
  suil_enter "${2%/*}"
  if suil_is "$kept/$1"; then
    suil_stage
    suil_copy "$kept/$1" "./new/${2##*/}" && suil_place "${2##*/}"
  else
    rm -f -- "./${2##*/}"
  fi
)
suil_input() { IFS= read -r suil_line; printf '%s' "$suil_line" | base64 -d; }
