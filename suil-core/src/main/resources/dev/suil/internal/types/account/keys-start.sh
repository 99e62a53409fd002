# Prepares to edit the file .ssh/$name in $home, as its owner.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $user, $name
if [ -z "$home" ] || ! cd "$home"; then echo "$user has no home" >&2; exit 1; fi
umask 077
if [ -L .ssh ] || [ -L ".ssh/$name" ]; then
  echo ".ssh or .ssh/$name in $home is a link" >&2
  exit 1
fi
# shellcheck disable=SC1007 # empty on purpose
made= tmp=
trap '[ $? = 0 ] || { rm -f "$tmp"; [ -z "$made" ] || rmdir .ssh 2>/dev/null || :; }' EXIT
trap 'exit 1' HUP INT TERM
if [ -d .ssh ]; then
  chmod go-w .ssh
elif [ -w . ]; then
  mkdir -m 700 .ssh
  made=yes
else
  echo "$user cannot write in $home: declare it as a directory with this owner" >&2
  exit 1
fi
tmp=$(mktemp .ssh/.suil.XXXXXX)
# shellcheck disable=SC2034 # used later: $in
in=- old=.ssh/$name
[ -e "$old" ] || old=/dev/null
