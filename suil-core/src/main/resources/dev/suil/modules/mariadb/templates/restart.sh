# After check.sh: restarts the server, and prints its reason if it does not start.
# shellcheck shell=sh
cd / || exit
option() { HOME=/nonexistent my_print_defaults --mysqld | sed -n "s/^--$1=//p" | tail -n 1; }
# A server that runs is not stopped if one of its other files has a bad option.
if systemctl -q is-active mariadb; then
  ! errors --verbose | grep -E 'unknown (variable|option)|Error while setting' >&2 || exit 1
fi
data=$(option datadir)
log=$(option 'log[-_]error')
case $log in '' | /*) ;; *) log=${data:-/var/lib/mysql}/$log ;; esac
[ -f "$log" ] || log=$log.err
size=$(stat -Lc %s "$log" 2>/dev/null) || size=0
since=$(date '+%F %T')
systemctl daemon-reload
systemctl restart mariadb && exit
{ tail -c "+$((size + 1))" "$log" 2>/dev/null; journalctl -q -o cat -u mariadb --since "$since"; } |
  grep -vF '[Note]' | tail -n 15 >&2
exit 1
