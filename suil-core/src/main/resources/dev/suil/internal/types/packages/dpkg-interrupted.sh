# Prints "yes" if dpkg has unfinished work and is not running. Reading /proc/locks makes the kernel wait for some tens
# of milliseconds, so that comes second. dpkg may end meanwhile, so its work is then looked at again.
# shellcheck shell=sh
unfinished() {
  statuses=$(dpkg-query -W -f '${db:Status-Status}\n') || exit 1
  for update in /var/lib/dpkg/updates/*; do
    [ ! -e "$update" ] || return 0
  done
  case $statuses in *unpacked* | *half-configured* | *triggers-*) return 0 ;; esac
  return 1
}
running() {
  # shellcheck disable=SC2012 # one fixed name
  lock=$(ls -i /var/lib/dpkg/lock-frontend 2>/dev/null) && grep -q ":${lock%% *} " /proc/locks 2>/dev/null
}
if unfinished && ! running && unfinished; then echo yes; else echo no; fi
