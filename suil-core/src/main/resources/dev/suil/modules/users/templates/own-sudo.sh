# Prints the rule in this module's file for the user that suil logs in with, if that user is not one of $accounts and
# sudo names no other rule.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $accounts
case " root $accounts " in *" ${SUDO_USER:-root} "*) exit 0 ;; esac
rule=$(grep -s "^$SUDO_USER ALL=" /etc/sudoers.d/accounts) || exit 0
[ "$(sudo -l -U "$SUDO_USER" | grep -c '^ *(')" -gt 1 ] || printf '%s\n' "$rule"
