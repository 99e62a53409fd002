# Tests the new rule $new, alone and after the rules that are not among $own. logrotate skips a second rule for a file.
# shellcheck disable=SC2154
# shellcheck shell=sh
# With a `su` for all rules, as on Ubuntu, logrotate accepts a folder in which a group may write.
accepted='^$'
! sed '/^[[:space:]]*include[[:space:]]/q' /etc/logrotate.conf 2>/dev/null | grep -q '^[[:space:]]*su[[:space:]]' ||
  accepted='has insecure permissions'
# Old versions report an error until their first run has made the state file.
! logrotate -d -s /dev/null "$new" 2>&1 | grep ^error: | grep -v "$accepted" >&2 || exit 1
for rule in /etc/logrotate.d/*; do
  case " $own " in *" ${rule##*/} "*) continue ;; esac
  case $rule in *.dpkg-* | *.ucf-* | *.disabled | *.bak | *.swp | *~) continue ;; esac
  if logrotate -d "$rule" "$new" 2>&1 | grep -F "error: $new:" | grep -o 'duplicate log entry.*' >&2; then
    echo "$rule rotates this file already; remove it there, or from paths" >&2
    exit 1
  fi
done
