# Prints the ports of the SSH server. They may come from its options, from an address or from its socket.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $sshd_settings
command -v sshd >/dev/null || { echo 22; exit; }
# shellcheck disable=SC1091 # a file of the host
[ ! -e /etc/default/ssh ] || . /etc/default/ssh
# shellcheck disable=SC1091 # a file of the host
[ ! -e /etc/sysconfig/sshd ] || . /etc/sysconfig/sshd
# shellcheck disable=SC2086 # a list of options
settings=$(sh -c "$sshd_settings" sh ${SSHD_OPTS:-${OPTIONS:-}}) || {
  echo "sshd does not name its ports: ${settings#error }; correct that, or set firewall.open.ssh.ports" >&2
  exit 1
}
{
  printf '%s\n' "$settings"
  for socket in ssh.socket sshd.socket; do
    [ ! -L "/etc/systemd/system/sockets.target.wants/$socket" ] || systemctl show -p Listen "$socket"
  done
} | awk '
  $1 == "port" || $1 == "listenaddress" { port = $2 }
  /^Listen=/ { port = $1 }
  { sub(/.*[:=]/, "", port) }
  port ~ /^[0-9]+$/ && !seen[port]++ { print port }'
