# Moves the new files into place: all at once, or else one by one.
# shellcheck shell=sh
if ! mv -f -- * ../../ 2>/dev/null; then
  set -- *
  # shellcheck disable=SC2164 # runs under set -e
  cd -P ..
  for file do
    [ ! -e "./new/$file" ] || suil_place "$file"
  done
fi
