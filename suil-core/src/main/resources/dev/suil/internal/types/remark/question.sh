# `suil_ask NUMBER USER COMMAND` prints "NUMBER LINE" for each line of the output, and then "NUMBER=STATUS". The lines
# are short, so that those of several commands do not mix. A service that hangs is an answer too.
# shellcheck shell=sh
suil_ask() {
  number=$1 status=0 lines=0
  if [ -z "$2" ]; then set -- sh -c "$3"
  elif command -v runuser >/dev/null; then set -- runuser -s /bin/sh -c "$3" "$2"
  else set -- su -s /bin/sh -c "$3" "$2"
  fi
  ! command -v timeout >/dev/null || set -- timeout -s KILL 20 "$@"
  reply=$("$@" 2>&1) || status=$?
  [ "$status" != 137 ] || reply='no answer within 20 seconds'
  [ -z "$reply" ] || printf '%s\n' "$reply" | while IFS= read -r line; do
    [ $((lines += 1)) -le 200 ] || { echo "$number and more"; break; }
    printf '%s %.1000s\n' "$number" "$line"
  done
  echo "$number=$status"
} 2>/dev/null
