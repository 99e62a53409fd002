# Runs the script $suil_reading with the text $suil_list in place of ledger.list. The text can be too large for the
# environment, so it is in a file without a name, which ends with this shell. Only root can open it.
# shellcheck disable=SC2154 # StateFolder sets the variables
# shellcheck shell=sh
suil_file=$(mktemp -p /dev/shm 2>/dev/null || mktemp) && exec 9<>"$suil_file" && rm "$suil_file" || exit
printf '%s\n' "$suil_list" | cat >&9 || exit
unset suil_list
read -r suil_shell _ </proc/self/stat || exit
export SUIL_LEDGER_LIST="/proc/$suil_shell/fd/9"
(exec 9<&-; eval "$suil_reading")
# Without a last command, the subshell could take the place of this shell, and close the file.
exit $?
