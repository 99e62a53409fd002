# Runs the scripts of several accounts, which arrive on standard input. See JoinedAccounts.
# shellcheck shell=sh
# shellcheck disable=SC2034 # user-add.sh reads it
suil_homes=$(useradd -D 2>/dev/null </dev/null | sed -n 's/^HOME=//p')
suil_progress=
suil_finished() {
  suil_progress=$1
  printf '\n%s\n' "$1"
}
# Only the end of a long output reaches suil.
trap '[ $? = 0 ] || suil_finished "$suil_progress"' EXIT
scripts=$(cat)
eval "$scripts"
