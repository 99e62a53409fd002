# `suil_get URL` prints a remote file. Other users can see arguments, so the program reads the URL from its input.
# The wget of BusyBox cannot, and is refused if $suil_private is set. See Checksum.
# shellcheck shell=sh
suil_get() {
  if command -v curl >/dev/null 2>&1; then
    printf '%s\n' "$1" | sed 's/[\\"]/\\&/g; s/.*/url = "&"/' | curl -gfsSL --connect-timeout 20 -K -
  elif ! command -v wget >/dev/null 2>&1; then
    echo 'the node needs curl or wget to download a file' >&2
    exit 1
  elif wget --version >/dev/null 2>&1; then
    printf '%s\n' "$1" | wget -q -O - -i -
  elif [ -z "${suil_private:-}" ]; then
    wget -q -O - -- "$1" </dev/null
  else
    echo 'the wget of BusyBox would show the login or token in the address to other users: install curl' >&2
    exit 1
  fi
}
