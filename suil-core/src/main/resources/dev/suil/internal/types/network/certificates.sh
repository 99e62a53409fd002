# Prints the time. `suil_certificate FILE KEY` prints a certificate, and whether the key belongs to it.
# shellcheck shell=sh
suil_certificate() {
  [ ! -f "$1" ] || head -c 1048576 "$1" 2>/dev/null | tr -d '\r' |
    awk '/^-----END CERTIFICATE/ { exit } on { printf "%s", $1 } /^-----BEGIN CERTIFICATE/ { on = 1 }'
  echo
  public=
  [ ! -f "$2" ] || public=$(openssl pkey -passin pass: -pubout -in "$2" 2>/dev/null </dev/null)
  if [ -n "$public" ] && [ "$public" = "$(openssl x509 -pubkey -noout -in "$1" 2>/dev/null)" ]; then
    echo yes
  else
    echo no
  fi
}
date +%s
