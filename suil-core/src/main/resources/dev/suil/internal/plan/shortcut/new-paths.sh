# Puts new files, links and folders into the current folder. Needs stage.sh. See NewPaths.
# shellcheck shell=sh

# Unpacks the standard input in a private folder, and enters that.
suil_unpack() {
  # Each folder would pass its group on or not, depending on its own mode.
  [ ! -g . ] || suil_fail "$PWD passes on its group"
  suil_stage
  cd -P ./new || exit
  tar -xmopf -
}

suil_place_all() {
  set --
  for entry in * .[!.]* ..?*; do
    suil_is "./$entry" || continue
    ! suil_is "../../$entry" || suil_fail "$entry exists already"
    set -- "$@" "./$entry"
  done
  # Some entries may be in place after a failure. See Shortcut.CUT_OFF.
  mv -f -- "$@" ../../ || exit 128
}
