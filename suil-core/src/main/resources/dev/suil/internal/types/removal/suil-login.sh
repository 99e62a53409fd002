# Prints the user with which suil is logged in, its names for sudo, and the line that sshd has logged about that login.
# shellcheck shell=sh
echo "user:${SUDO_USER:-${DOAS_USER:-$(id -un)}}"
echo "sudo:${SUDO_USER:+$SUDO_USER %$(id -Gn -- "$SUDO_USER" | sed 's/ / %/g')}"
set --
pid=$$ pids=
while [ "${pid:-0}" -gt 1 ]; do
  if read -r program <"/proc/$pid/comm"; then
    case $program in sshd*) set -- "$@" "_PID=$pid"; pids=${pids:+$pids|}$pid ;; esac
  fi
  pid=$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$pid/status")
done 2>/dev/null
line=
[ -z "$pids" ] || line=$(journalctl -b -q -o cat "$@" 2>/dev/null </dev/null | grep '^Accepted ' | tail -n 1)
[ -z "$pids" ] || [ -n "$line" ] ||
  line=$(tail -q -n 500 /var/log/auth.log /var/log/secure 2>/dev/null | grep -E "sshd[a-z-]*\[($pids)\]: Accepted " | tail -n 1)
printf 'log:%s\n' "$line"
