# Downloads with curl or wget. See Checksum.
# shellcheck shell=sh
suil_get() {
  if command -v curl >/dev/null 2>&1; then curl -fsSL --connect-timeout 20 -- "$1"
  elif command -v wget >/dev/null 2>&1; then wget -q -O - -- "$1"
  else echo 'the node needs curl or wget to download a file' >&2; exit 1
  fi </dev/null
}
