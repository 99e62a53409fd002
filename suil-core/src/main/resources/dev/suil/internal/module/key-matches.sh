# Fails unless the certificate and the key on the standard input belong together. A key with a passphrase is not checked.
# shellcheck shell=sh
pair=$(cat)
case $pair in *'ENCRYPTED PRIVATE KEY'* | *',ENCRYPTED'*) exit 0 ;; esac
part() {
  openssl "$@" <<END
$pair
END
}
refuse() { echo "$1" >&2; exit 1; }
wanted=$(part x509 -noout -pubkey) || refuse "the certificate cannot be read; write it in PEM format"
found=$(part pkey -pubout) || refuse "the key cannot be read; write it in PEM format"
[ "$wanted" = "$found" ] || refuse "the key does not belong to the certificate; set the key that it was made for"
