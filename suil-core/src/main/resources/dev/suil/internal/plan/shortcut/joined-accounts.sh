# Runs the scripts of several accounts, which arrive on standard input. See JoinedAccounts.
# shellcheck shell=sh
suil_homes=$(useradd -D 2>/dev/null </dev/null | sed -n 's/^HOME=//p')
# Only root can open a folder that only root can write, so one check serves all new homes in it.
# shellcheck disable=SC2034 # user-add.sh reads it
suil_safe_homes=$(exec 2>/dev/null </dev/null; [ -d "$suil_homes" ] && suil_alone "$suil_homes/new" '' && printf '%s/' "$suil_homes") || :
scripts=$(cat)
trap '[ $? = 0 ] || suil_part_failed' EXIT
# The running script can clean up first.
trap 'trap - EXIT; exit 143' HUP INT TERM
eval "$scripts"
