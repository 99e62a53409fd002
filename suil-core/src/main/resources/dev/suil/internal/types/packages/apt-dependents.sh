# `suil_removed OPTION NAME...` prints the packages that apt would remove. `suil_known NAME...` comes first, and asks
# dpkg once for all names: usually each is unknown, `not-installed` or has only `config-files`.
# shellcheck shell=sh
LC_ALL=C; export LC_ALL
suil_known() {
  known=$(dpkg-query -W -f '${Package} ${db:Status-Status}\n' -- "$@" 2>/dev/null) || :
}
suil_removed() {
  option=$1
  shift
  echo "with $*"
  for name do
    shift
    case $known in *"${name%%:*} "[!cn]*) ;; *) continue ;; esac
    ! dpkg-query -W -f '${db:Status-Status}\n' -- "$name" 2>/dev/null |
      grep -q -v -e '^config-files' -e '^not-installed' || set -- "$@" "$name"
  done
  # shellcheck disable=SC2086 # split into words on purpose
  [ $# = 0 ] || apt-get -s -q remove $option -- "$@" 2>/dev/null </dev/null | awk '$1 == "Remv" { print $2 }'
}
