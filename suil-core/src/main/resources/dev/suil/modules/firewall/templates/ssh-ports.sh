# Prints the ports of the SSH server. They may come from its options, from an address or from its socket. If sshd rejects
# its files, the running server has the answer. If there is none, prints `error REASON`.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $sshd_settings
command -v sshd >/dev/null || exit 0
{
  (
    # shellcheck disable=SC1091 # a file of the host
    [ ! -e /etc/default/ssh ] || . /etc/default/ssh
    # shellcheck disable=SC1091 # a file of the host
    [ ! -e /etc/sysconfig/sshd ] || . /etc/sysconfig/sshd
    # shellcheck disable=SC2086 # a list of options
    timeout 20 sh -c "$sshd_settings" sh ${SSHD_OPTS:-${OPTIONS:-}}
  ) || for unit in ssh.service sshd.service; do
    ss -Hltnp | grep -F ",pid=$(systemctl show -p MainPID --value "$unit"),"
  done
  for socket in ssh.socket sshd.socket; do
    [ ! -L "/etc/systemd/system/sockets.target.wants/$socket" ] || systemctl show -p Listen "$socket"
  done
} | awk '
  $1 == "error" { error = $0 }
  $1 == "port" || $1 == "listenaddress" { port = $2 }
  $1 == "LISTEN" { port = $4 }
  /^Listen=/ { port = $1 }
  { sub(/.*[:=]/, "", port) }
  port ~ /^[0-9]+$/ && !seen[port]++ { print port; found = 1 }
  END { if (!found) print error == "" ? "error sshd gives no answer" : error }'
