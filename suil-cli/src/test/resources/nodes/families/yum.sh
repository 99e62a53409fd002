#!/bin/sh
# A stand-in for yum on top of dnf 4. It has no repoquery, breaks long lines, does not install an older version, and
# skips unknown names unless it is told not to.
real='/usr/bin/python3 /usr/lib/dnf.real'
case " $* " in
  *' repoquery '*) echo 'No such command: repoquery' >&2; exit 1 ;;
  *' check-update '*)
    list=$($real -q "$@")
    status=$?
    printf 'Loaded plugins: fastestmirror\n * base: mirror.example.com\n%s\n' "$list" | sed 's/^\(suil-[^ ]*\) /\1\n /'
    exit $status
    ;;
  *' install '*)
    strict=False
    for word do
      shift
      case $word in
        --setopt=skip_missing_names_on_install=False) strict=True; continue ;;
        suil-tool-*1.0*) ! rpm -q suil-tool >/dev/null || word=suil-base ;;
      esac
      set -- "$@" "$word"
    done
    exec $real --setopt=strict=$strict "$@"
    ;;
  *) exec $real "$@" ;;
esac
