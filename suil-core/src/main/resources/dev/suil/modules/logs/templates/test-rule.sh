# Tests the new rule $new, alone and after the rules that are not among $own. logrotate skips a second rule for a file.
# shellcheck disable=SC2154
# shellcheck shell=sh
! logrotate -d "$new" 2>&1 | grep ^error: >&2 || exit 1
for rule in /etc/logrotate.d/*; do
  case " $own " in *" ${rule##*/} "*) continue ;; esac
  case $rule in *.dpkg-* | *.ucf-* | *.disabled | *.bak | *.swp | *~) continue ;; esac
  if logrotate -d "$rule" "$new" 2>&1 | grep -F "error: $new:" | grep -o 'duplicate log entry.*' >&2; then
    echo "$rule rotates this file already; remove it there, or from paths" >&2
    exit 1
  fi
done
