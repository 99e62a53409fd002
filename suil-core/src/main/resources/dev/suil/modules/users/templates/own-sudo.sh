# Fails if the only sudo rule of the user that suil logs in with is in this module's file.
# shellcheck shell=sh
[ -n "${SUDO_USER:-}" ] && grep -qs "^$SUDO_USER ALL=" /etc/sudoers.d/accounts || exit 0
[ "$(sudo -l -U "$SUDO_USER" | grep -c '^ *(')" = 1 ] || exit 0
echo "$SUDO_USER would lose sudo, which suil needs: log in as another user, or keep the account with sudo: yes"
exit 1
