#!/bin/sh
# A stand-in for dnf5 on top of dnf 4. Before 5.4.3 it refuses `--`, since 5.4.0 check-update prints a heading, and
# repoquery adds no line break.
for word do
  [ "$word" != -- ] || { echo 'Unknown argument "--"' >&2; exit 2; }
done
case " $* " in
  *' check-update '*)
    list=$(/usr/bin/dnf -q "$@")
    status=$?
    [ $status != 100 ] || printf 'Upgrades%s\n' "$list"
    exit $status
    ;;
  *' repoquery '*'\n '*) exec /usr/bin/dnf "$@" ;;
  *' repoquery '*) /usr/bin/dnf "$@" | tr -d '\n' ;;
  *) exec /usr/bin/dnf "$@" ;;
esac
