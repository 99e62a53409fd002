# Fails if the server at $address reports in $metric that it refused its last reload. A server behind TLS or a password
# does not answer this.
# shellcheck disable=SC2154,SC2016
# shellcheck shell=sh
host=$(printf '%s' "${address%:*}" | tr -d '[]')
! bash -c 'exec 3<>"/dev/tcp/$0/$1" && printf "GET /metrics HTTP/1.0\r\n\r\n" >&3 && cat <&3' \
  "${host:-127.0.0.1}" "${address##*:}" 2>/dev/null | grep -qx "$metric 0" || {
  echo 'it refused the last reload, and runs with an older configuration'
  exit 1
}
