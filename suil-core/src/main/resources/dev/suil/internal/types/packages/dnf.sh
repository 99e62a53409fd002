# `suil_dnf WORD...` runs dnf without questions. `suil_has NAME` succeeds if a package is installed.
# shellcheck shell=sh
dnf=$(command -v dnf || command -v yum)
suil_dnf() { "$dnf" -y -q --setopt=clean_requirements_on_remove=False "$@" </dev/null; }
suil_has() { rpm -q -- "$1" >/dev/null 2>&1; }
