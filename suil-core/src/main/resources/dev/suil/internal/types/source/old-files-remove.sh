# Removes the unchanged files of earlier archives from the folder $path, except the names on standard input.
# shellcheck disable=SC2154 # set earlier: $path
# shellcheck shell=sh
list=$(files_list "$path")
suil_enter "$path"
suil_marked_at "$list" >/dev/null || suil_fail "cannot tell which files in $path are old: the host could not store their list"
{ sed 's/^/spared  /'; suil_marked "$list" 0 | suil_select own "$list"; } | awk '
  { name = substr($0, length($1) + 3) }
  $1 == "spared" { spared[name] }
  !(name in spared)' | suil_take_back
