# Prints the rule in this module's file for the user that suil logs in with, if sudo names no other rule.
# shellcheck shell=sh
[ "${SUDO_USER:-root}" != root ] || exit 0
[ -r /etc/sudoers.d/accounts ] || exit 0
set --
while IFS= read -r line || [ -n "$line" ]; do
  case $line in "$SUDO_USER ALL="*) set -- "$@" "$line" ;; esac
done </etc/sudoers.d/accounts
[ $# != 0 ] || exit 0
count=0
while read -r line; do
  case $line in '('*) count=$((count + 1)) ;; esac
done <<END
$(sudo -l -U "$SUDO_USER")
END
[ $count -gt 1 ] || printf '%s\n' "$@"
