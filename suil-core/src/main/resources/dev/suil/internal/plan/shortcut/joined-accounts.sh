# Runs the scripts of several accounts, which arrive on standard input. See JoinedAccounts.
# shellcheck shell=sh
# shellcheck disable=SC2034 # user-add.sh reads it
suil_homes=$(useradd -D 2>/dev/null </dev/null | sed -n 's/^HOME=//p')
scripts=$(cat)
trap '[ $? = 0 ] || suil_part_failed' EXIT
# The running script can clean up first.
trap 'trap - EXIT; exit 143' HUP INT TERM
eval "$scripts"
