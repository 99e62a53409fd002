# `suil_set` and `suil_unset` edit a copy of the file $name in $path. Writes a value to the file only after the kernel
# has accepted it.
# shellcheck shell=sh
status=0
# shellcheck disable=SC2034 # used later: $status
suil_refused() { echo "$1" >&2; status=1; }
suil_set() {
  setting=/proc/sys/$2
  if [ ! -e "$setting" ]; then
    suil_refused "$1: the kernel has no such setting: is a module missing?"
    return
  fi
  set -f
  # shellcheck disable=SC2046 # split into words on purpose
  old=$(set -- $(cat "$setting" 2>/dev/null); printf '%s' "$*")
  set +f
  # In a container many settings are the host's.
  if [ "$old" != "$3" ] && [ -w "$setting" ]; then
    printf '%s
' "$3" 2>/dev/null >"$setting" || {
      suil_refused "$1: the kernel refuses '$3' and keeps '$old'"
      return
    }
    printf '%s %s
' "$setting" "$old" >>changed
  fi
  [ -z "$(tail -c 1 lines)" ] || echo >>lines
  line=$(grep -n -E -e "$4" lines | tail -n 1 | cut -d : -f 1)
  if [ -z "$line" ]; then
    printf '%s = %s
' "$2" "$3" >>lines
  else
    { head -n $((line - 1)) lines; printf '%s = %s
' "$2" "$3"; tail -n +$((line + 1)) lines; } | cat >edited # BusyBox's head does not report a full disk
    mv edited lines
  fi
}
suil_unset() {
  grep -q -E -e "$1" lines || [ $? = 1 ] # the pipe hides an error of grep
  grep -v -E -e "$1" lines | cat >edited
  mv edited lines
}
# shellcheck disable=SC2154 # set earlier: $path
suil_make "$path"
suil_enter "$path"
suil_stage
: >changed
suil_undo() { while read -r setting old; do printf '%s
' "$old" >"$setting"; done <changed; }
was=/dev/null
# shellcheck disable=SC2154 # set earlier: $name
if suil_is "../$name"; then
  suil_pin "$name"
  # shellcheck disable=SC2015 # either failure counts
  [ -f "$was" ] && [ ! -L "$was" ] || suil_fail "$path/$name is not a regular file, so it cannot be edited"
fi
cat "$was" >lines
