# Removes suil's own files from the folder $name, and the folder too if $whole is true. A file that appears meanwhile stays.
# shellcheck disable=SC2154 # set earlier: $name, $path, $whole
# shellcheck shell=sh
list=$(files_list "$path")
(
  suil_down "$name"
  for list in "$list" "$list"-????????????; do
    [ ! -f "$list" ] || suil_entries | suil_digested "$list" | suil_select own "$list" | suil_take_back
  done
  suil_entries | grep '^folder ' | suil_take_back
)
[ "$whole" != true ] || [ -n "$(ls -A "./$name")" ] || rmdir "./$name"
