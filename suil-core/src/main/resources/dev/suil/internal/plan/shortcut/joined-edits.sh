# Writes the result of several edits to $tmp, if the file is still as they were planned for. The first line of the
# standard input is the digest of that content, and is empty for a new file. See JoinedEdits.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $path, $tmp, $was
{
  read -r planned
  found=
  if [ -n "$was" ]; then
    if [ ! -f "$was" ] || [ -L "$was" ]; then suil_fail "$path is not a regular file"; fi
    found=$(sha256sum <"$was")
  fi
  [ "${found%% *}" = "$planned" ] || suil_fail "$path has changed since it was read"
  cat >"$tmp"
}
