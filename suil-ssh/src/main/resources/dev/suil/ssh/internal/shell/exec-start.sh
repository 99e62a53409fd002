# Runs the script $2 as the user $3, but only when forward of exec.sh is able to end it. $1 is the mark.
# shellcheck shell=sh
printf '\001%s session %s\n' "$1" "$$"
read -r _ || exit 1
[ -n "$3" ] || exec /bin/sh -c "$2"
! command -v runuser >/dev/null 2>&1 || exec runuser -s /bin/sh --session-command "$2" "$3"
exec su -s /bin/sh -c "$2" "$3"
