# `suil_original PATH` prints the digest of the file that suil first replaced at PATH, and its content if that is small.
# shellcheck shell=sh
suil_original() {
  # shellcheck disable=SC2154 # set earlier: $state
  original=$state/originals$1
  if [ -f "$original" ] && [ ! -L "$original" ]; then
    sha256sum <"$original" | cut -c 1-64
    if [ "$(wc -c <"$original")" -le 262144 ]; then base64 <"$original" | tr -d '\n'; else printf %s -; fi
    echo
  else
    echo none
  fi
}
