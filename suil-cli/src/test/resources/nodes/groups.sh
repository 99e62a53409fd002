# Functions that prepare a host for a GroupCase, and print its state.
# shellcheck shell=sh
# shellcheck disable=SC2016 # the programs that it writes expand them
set -e
PATH=/usr/sbin:/usr/bin
top=/srv/law own=/usr/local/sbin
accounts='passwd shadow group gshadow subuid subgid'

# Removes all that the last case has left.
start() {
  heal
  awk -v top="$top/" 'index($2, top) == 1 { print $2 }' /proc/mounts | xargs -r umount
  rm -rf "$top" /run/law /var/lib/suil "${own:?}"/*
  ln -sf dash /bin/sh
  for file in $accounts; do
    if [ -e "/root/$file" ]; then cp -p "/root/$file" /etc; else cp -p "/etc/$file" /root; fi
  done
  mkdir "$top" /run/law
  # Each operation starts with setsid. By then, the journal has the changes that it makes.
  program setsid 'grep -sc "^sent " /var/lib/suil/journal >>/run/law/sent
    [ ! -L /run/law/immutable ] || chattr +i "$(readlink /run/law/immutable)"
    exec /usr/bin/setsid "$@"'
  program judge '[ ! -e /run/law/judge ] || . /run/law/judge'
  program useradd '[ ! -e /run/law/useradd ] || . /run/law/useradd; exec /usr/sbin/useradd "$@"'
}
program() {
  printf '#!/bin/sh\n%s\n' "$2" >"$own/$1"
  chmod 755 "$own/$1"
}
use_busybox() {
  for name in awk base64 cat chgrp chmod chown cp cut dd find grep head ln ls mkdir mktemp mv readlink rm rmdir sed \
    sha256sum sort stat tail tar touch tr wc xargs; do
    ln -s /bin/busybox "$own/$name"
  done
  ln -sf busybox /bin/sh
}
old_user() {
  useradd -m -d "$2" "$1" 2>/dev/null
  mkdir -m 700 "$2/.ssh"
  echo "$3" >"$2/.ssh/authorized_keys"
  chown -R "$1:" "$2"
}

# ---- Faults

small_disk() { mkdir "$1" && mount -t tmpfs -o size=200k,mode=755 small "$1"; }
fill() { cat /dev/zero >"$1/fill" 2>/dev/null || :; }

# Makes the program $2 exit with $4 if its arguments or its file have the text $3. $1 is "once" or "always". Its output
# looks like the report of a group.
fail() {
  cat >"/run/law/$2" <<END
if { echo "\$*"; [ $2 != judge ] || cat "\$1"; } | grep -q '$3'; then
  [ $1 = always ] || rm /run/law/$2
  printf '\\nsuil: finished 99\\n$2 says no\\n'
  exit $4
fi
END
}
# The file becomes immutable when the apply has begun. Otherwise the plan would refuse it.
immutable() { ln -s "$1" /run/law/immutable; }
lock_passwd_at() { echo "case \$* in *$1) printf 1 >/etc/passwd.lock ;; esac" >/run/law/useradd; }

heal() {
  rm -f /run/law/immutable /run/law/judge /run/law/useradd /etc/passwd.lock "$top"/home/*/fill
  [ ! -d "$top/changed" ] || find "$top/changed" -type f -exec chattr -i {} +
  awk -v top="$top/" 'index($2, top) == 1 { print $2 }' /proc/mounts | xargs -r -n 1 mount -o remount,size=2m
}

# ---- State

paths() {
  find "$@" -printf '%p %y %u:%g %m %l\n' | sort
  find "$@" -type f ! -name fill -exec sha256sum {} + | sort -k 2
  find "$@" ! -type l -print0 | sort -z | xargs -0 getfacl -ps | awk -v RS= '{ $1 = $1; print }'
}
host() {
  paths "$top"
  for file in $accounts; do grep -H law "/etc/$file" || :; done
  cd /var/lib/suil
  [ ! -d originals ] || find originals -type f -exec sha256sum {} + | sort -k 2
  grep -sH . originals.list owed | sort -u
  [ ! -e journal ] || echo "the journal is still open"
}
