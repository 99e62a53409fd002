# `suil_apk WORD...` runs apk without questions. `suil_has NAME` succeeds if a package is installed.
# shellcheck shell=sh
suil_apk() { apk --wait 300 --quiet --no-interactive "$@" </dev/null; }
suil_has() { apk info -e "$1" >/dev/null 2>&1; }
