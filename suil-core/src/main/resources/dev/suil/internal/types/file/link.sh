# Creates a link to $target in a private folder, if it may replace $name.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $name, $path, $replace, $target
! suil_is_folder "./$name" || suil_fail "$path is a directory"
[ -L "./$name" ] || [ ! -e "./$name" ] || [ "$replace" = yes ] ||
  suil_fail "$path exists and is not a link; force: true replaces it"
suil_stage
ln -s -- "$target" "./new/$name"
