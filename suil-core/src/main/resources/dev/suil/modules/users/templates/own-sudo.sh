# Prints the rule in this module's file for the user that suil logs in with, if sudo names no other rule.
# shellcheck shell=sh
[ "${SUDO_USER:-root}" != root ] || exit 0
rule=$(grep -s "^$SUDO_USER ALL=" /etc/sudoers.d/accounts) || exit 0
[ "$(sudo -l -U "$SUDO_USER" | grep -c '^ *(')" -gt 1 ] || printf '%s\n' "$rule"
