# `other_names FILE NAME...` prints the names that a certificate is not for, and fails if there are none.
# shellcheck shell=sh
other_names() {
  file=$1
  shift
  for name do
    # A pattern of nginx has no single name to ask for.
    case $name in .* | *[!A-Za-z0-9.-]*) continue ;; *[!0-9.]*) ask=-checkhost ;; *) ask=-checkip ;; esac
    case $(openssl x509 -noout "$ask" "$name" -in "$file" 2>/dev/null) in *' NOT '*) echo "$name" ;; esac
  done | grep .
}
