# Prints "yes" if dpkg has unfinished work and is not running.
# shellcheck shell=sh
statuses=$(dpkg-query -W -f '${db:Status-Status}\n') || exit 1
lock=$(ls -i /var/lib/dpkg/lock-frontend 2>/dev/null)
if [ -n "$lock" ] && grep -q ":${lock%% *} " /proc/locks 2>/dev/null; then echo no
elif [ -n "$(ls -A /var/lib/dpkg/updates 2>/dev/null)" ] ||
  printf '%s\n' "$statuses" | grep -q -x -e unpacked -e half-configured -e 'triggers-.*'
then echo yes; else echo no; fi
