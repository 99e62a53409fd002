# Runs a command as another user. See OtherUsers.
# shellcheck shell=sh
suil_as() {
  set -- "$1" "${suil_prelude:-}$2"
  if command -v runuser >/dev/null 2>&1; then
    runuser -s /bin/sh --session-command "$2" "$1"
  else
    su -s /bin/sh -c "$2" "$1"
  fi
}
