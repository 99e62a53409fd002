# Prints who can log in today, but not with the configuration of this module. $users and $groups are the allowed ones,
# $passwords and $other_keys are empty if these ways end, and $root is the new PermitRootLogin.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $users, $groups, $passwords, $other_keys, $root
! grep -qs '^# The first value wins: these files' /etc/ssh/sshd_config || exit 0
now=$(sshd -T 2>/dev/null) || exit 0
has() { printf '%s\n' "$now" | grep -q "$1"; }
is_allowed() {
  [ "$name" != root ] || [ "$root" != no ] || return 1
  [ -n "$users$groups" ] || return 0
  set -f
  for pattern in $users; do
    # shellcheck disable=SC2254 # a pattern of sshd
    case $name in ${pattern%@*}) return 0 ;; esac
  done
  for group in $(id -nG "$name"); do
    for pattern in $groups; do
      # shellcheck disable=SC2254 # a pattern of sshd
      case $group in $pattern) return 0 ;; esac
    done
  done
  return 1
}
with_password=' '
if has '^\(password\|kbdinteractive\)authentication yes'; then
  with_password=" $(awk -F : '$2 ~ /^\$/ { printf "%s ", $1 }' /etc/shadow)"
fi
while IFS=: read -r name _ _ _ _ home _; do
  password=
  case $with_password in *" $name "*) password=yes ;; esac
  if [ "$name" = root ]; then
    ! has '^permitrootlogin no' || continue
    has '^permitrootlogin yes' || password=
  fi
  if [ -s "$home/.ssh/authorized_keys" ] || [ -s "$home/.ssh/authorized_keys2" ] || [ -n "$password" ]; then
    if ! is_allowed; then
      echo "$name (not allowed)"
    elif [ -z "$other_keys" ] && [ -s "$home/.ssh/authorized_keys2" ] && has '^authorizedkeysfile .*keys2'; then
      echo "$name (keys in authorized_keys2)"
    elif [ -n "$password" ] && [ -z "$passwords" ] && [ ! -s "$home/.ssh/authorized_keys" ]; then
      echo "$name (has only a password)"
    fi
  fi
done </etc/passwd
[ -n "$other_keys" ] || printf '%s\n' "$now" |
  awk '$1 == "authorizedkeysfile" { for (i = 2; i <= NF; i++) if ($i !~ /^(%h\/)?\.ssh\/authorized_keys2?$/) print "keys in " $i }'
awk 'tolower($1) == "port" && $2 != 22 { print "port " $2 " (unless it is in the data)" }' /etc/ssh/sshd_config
