# A KnownHostsCommand that knows the one key with a fingerprint, and keeps that key in a file.
# Arguments: the wanted fingerprint, the file, and the fingerprint, type and base64 of the key that the host shows.
# shellcheck shell=sh
if [ "$1" = "$3" ]; then
  printf '%s %s\n' "$4" "$5" >"$2"
  printf '* %s %s\n' "$4" "$5"
fi
