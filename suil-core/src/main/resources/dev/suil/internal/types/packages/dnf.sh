# `suil_dnf WORD...` runs dnf or yum without questions. `suil_has NAME[-VERSION]` succeeds if a package is installed.
# Older versions of dnf5 refuse `--`. No name starts with a dash.
# shellcheck shell=sh
dnf=$(command -v dnf || command -v dnf5 || command -v yum) || { echo 'the host has neither dnf nor yum' >&2; exit 1; }
suil_dnf() {
  # By default, yum succeeds if it finds one of several packages.
  case $dnf in */yum) set -- --setopt=skip_missing_names_on_install=False "$@" ;; esac
  "$dnf" -y -q --setopt=clean_requirements_on_remove=False "$@" </dev/null
}
# A repository that does not answer could have the newest version.
suil_newest() { suil_dnf --setopt=skip_if_unavailable=False "$@"; }
suil_has() {
  case $1 in
    *\*)
      rpm -qa --qf '%{NAME}-%{VERSION}-%{RELEASE}\n%{NAME}-%{EPOCH}:%{VERSION}-%{RELEASE}\n' |
        awk -v start="${1%?}" 'index($0, start) == 1 { found = 1 } END { exit !found }'
      ;;
    *) rpm -q -- "$1" >/dev/null 2>&1 ;;
  esac
}
# yum does not install an older version. Only a word with a version can still be missing after an installation.
suil_downgrade() {
  case $dnf in */yum) ;; *) return 0 ;; esac
  for word do
    shift
    suil_has "$word" || rpm -q --whatprovides -- "$word" >/dev/null 2>&1 || set -- "$@" "$word"
  done
  [ $# = 0 ] || suil_dnf downgrade "$@"
}
