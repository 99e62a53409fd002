# Prepares to replace the file $name: $tmp is the new file, and $was the old one, if it exists.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $name, $path
! suil_is_folder "./$name" || suil_fail "$path is a directory"
suil_stage
# shellcheck disable=SC2034 # used later: $tmp, $was
tmp=./new/$name was=
! suil_is "../$name" || suil_pin "$name"
