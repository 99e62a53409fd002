# Prints the user for whom sudo runs this shell, and what sudo's policy says about that user. See SudoLog.
# shellcheck shell=sh
# Only root may ask about another user. sudo does not wrap its lines if it writes to a pipe.
if [ -n "${SUDO_USER:-}" ] && [ "$(id -u)" = 0 ]; then
  printf '%s\n' "$SUDO_USER"
  # With requiretty, root may need a terminal although the user does not.
  # shellcheck disable=SC2016 # for the inner shell
  { sudo -n -l -U "$SUDO_USER" || SHELL=/bin/sh script -qc 'sudo -n -l -U "$SUDO_USER" | cat' /dev/null; } 2>/dev/null | cat
fi
