#!/bin/sh
# ssh runs this for each question. suil answers through a named pipe, so that a password is never in an argument, a
# variable of the environment or a file.
# shellcheck shell=sh
if [ "${SSH_ASKPASS_PROMPT:-}" = none ]; then
  # a notice, such as to touch a FIDO key
  { printf '%s\n' "$1" >/dev/tty; } 2>/dev/null
  exit 0
fi
folder=${0%/*}
pipe=$folder/answer.$$
kill -0 "${SUIL_ASKPASS_PID:-}" 2>/dev/null && mkfifo "$pipe" || exit 1
trap 'rm -f "$pipe"' EXIT
trap 'exit 1' TERM HUP
exec 3<>"$pipe"
printf '%s\n' "$$" "${SUIL_ASKPASS_JUMP:-}" "${SSH_ASKPASS_PROMPT:-}" "$1" >"$folder/asking"
mv "$folder/asking" "$folder/question"
IFS= read -r reply <&3
case $reply in
  =*) printf '%s\n' "${reply#=}" ;;
  program) "${SUIL_ASKPASS_PROGRAM:-}" "$1" ;;
  terminal)
    trap 'stty echo </dev/tty; echo >/dev/tty; rm -f "$pipe"' EXIT
    stty -echo </dev/tty
    printf '\r%s' "$1" >/dev/tty
    IFS= read -r reply </dev/tty && printf '%s\n' "$reply"
    ;;
  *) exit 1 ;;
esac
