# Removes the unchanged files of earlier archives from the folder $path, except the names on standard input.
# If $suil_all is set, those of the last archive go too. $suil_scope is a Scope of OldFiles.
# shellcheck disable=SC2154 # set earlier: $path, $list
# shellcheck shell=sh
suil_choose_list "$path" "${suil_stamp:-.suil-archive}"
suil_enter "$path"
if [ -z "${suil_all:-}" ] && ! suil_marked_at "$list" >/dev/null 2>&1; then
  [ "${suil_scope:-}" = stated ] || exit 0
  suil_fail "cannot tell which files in $path are old: the host could not store their list"
fi
suil_in_scope() { if [ "${suil_scope:-}" = inside ]; then suil_apart "$list" + | sed '/^+/d'; else cat; fi; }
{ sed 's/^/spared  /'; suil_marked "$list" 0 "${suil_all:-}" | suil_select own "$list" | suil_unshared | suil_in_scope; } | awk '
  { name = substr($0, length($1) + 3) }
  $1 == "spared" { spared[name] }
  !(name in spared)' | suil_take_back
