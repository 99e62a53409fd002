# `suil_zypper WORD...` runs zypper without questions. `suil_has NAME` succeeds if a package is installed.
# shellcheck shell=sh
ZYPP_LOCK_TIMEOUT=300; export ZYPP_LOCK_TIMEOUT
suil_zypper() { zypper --quiet --non-interactive "$@" </dev/null; }
suil_has() { rpm -q -- "$1" >/dev/null 2>&1; }
