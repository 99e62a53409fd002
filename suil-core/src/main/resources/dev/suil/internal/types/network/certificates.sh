# Prints the time. `suil_certificate FILE KEY` prints a certificate, and whether the key belongs to it: yes, no, other
# for a key of something else, or locked for a key that openssl cannot read.
# shellcheck shell=sh
suil_is_key() {
  # A key in DER format starts with a sequence and its length.
  grep -q 'PRIVATE KEY-----' "$1" || case $(od -An -tx1 -N2 "$1") in *30\ 8[12]) ;; *) return 1 ;; esac
}
suil_certificate() {
  [ ! -f "$1" ] || head -c 1048576 "$1" 2>/dev/null | tr -d '\r' |
    awk '/^-----END CERTIFICATE/ { exit } on { printf "%s", $1 } /^-----BEGIN CERTIFICATE/ || NR == 1 && /-----BEGIN CERTIFICATE/ { on = 1 }'
  echo
  if [ ! -f "$2" ] || ! command -v openssl >/dev/null; then
    echo no
  elif ! public=$(openssl pkey -passin pass: -pubout -in "$2" 2>/dev/null </dev/null); then
    if suil_is_key "$2" 2>/dev/null; then echo locked; else echo no; fi
  elif [ "$public" = "$(openssl x509 -pubkey -noout -in "$1" 2>/dev/null)" ]; then
    echo yes
  else
    echo other
  fi
}
date +%s
