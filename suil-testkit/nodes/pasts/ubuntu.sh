# A stand-in for an Ubuntu server: Debian 11 becomes 22.04, Debian 12 becomes 24.04, and Debian 13 becomes 26.04.
# The packages stay Debian's.
# shellcheck shell=sh
case $(cat /etc/debian_version) in
  11.*) release=22.04 codename=jammy more= ;;
  12.*) release=24.04 codename=noble more=systemd-resolved ;;
  13.*) release=26.04 codename=resolute more='systemd-resolved sudo-rs rust-coreutils' ;;
  *) echo 'needs Debian 11, 12 or 13' >&2; exit 1 ;;
esac
# shellcheck disable=SC2086 # a list of packages
apt-get -q -y --no-install-recommends install ufw $more
rm /etc/os-release
printf 'NAME=Ubuntu\nID=ubuntu\nID_LIKE=debian\nVERSION_ID="%s"\nVERSION_CODENAME=%s\n' $release $codename >/etc/os-release
ln -sf ../run/systemd/resolve/stub-resolv.conf /etc/resolv.conf
systemctl enable --now systemd-resolved
[ $release != 22.04 ] || exit 0

# The service requires the socket, and a generator gives the socket the ports of sshd_config.
units=/etc/systemd/system generator=/usr/lib/systemd/system-generators/sshd-socket-generator
mkdir -p $units/ssh.socket.d $units/ssh.service.d
printf '[Socket]\nFreeBind=yes\n[Install]\nRequiredBy=ssh.service\n' >$units/ssh.socket.d/ubuntu.conf
printf '[Unit]\nAfter=ssh.socket\nRequires=ssh.socket\n' >$units/ssh.service.d/00-socket.conf
cat >$generator <<'END'
#!/bin/sh
mkdir -p "$1/ssh.socket.d"
cat /etc/ssh/sshd_config /etc/ssh/sshd_config.d/*.conf 2>/dev/null |
  awk '$1 == "Port" { print (n++ ? "" : "[Socket]\nListenStream=\n") "ListenStream=" $2 }' >"$1/ssh.socket.d/addresses.conf"
END
chmod 755 $generator
systemctl disable --now ssh
systemctl enable --now ssh.socket

[ $release != 24.04 ] || exit 0

# sudo-rs: it is the default, and the original is sudo.ws.
for path in /usr/bin/sudo /usr/sbin/visudo; do
  dpkg-divert --quiet --rename --divert $path.ws --add $path
  ln -s "/usr/lib/cargo/bin/${path##*/}" $path
done

# gnu-coreutils: GNU's programs have the prefix gnu. coreutils-from-uutils: the plain names are uutils, except for three.
uutils=/usr/lib/cargo/bin/coreutils
for path in $(dpkg-query -L coreutils | grep ^/usr/bin/); do
  name=${path##*/}
  /usr/bin/coreutils ln "$path" "/usr/bin/gnu$name"
  case $name in cp | mv | rm) ;; *) [ ! -e "$uutils/$name" ] || /usr/bin/coreutils ln -sf "$uutils/$name" "$path" ;; esac
done

# rust-coreutils is 0.8.0 there, and 0.0.30 here. These wrappers add two faults of 0.8.0: see ubuntu-uutils.yaml.
mkdir /usr/lib/stand-in
cp /usr/bin/gnudate /usr/lib/stand-in/date
rm /usr/bin/date /usr/bin/chown /usr/bin/chgrp
cat >/usr/bin/date <<'END'
#!/bin/sh
# A width such as %3N does not cut the nanoseconds. It drops their leading zeros, and pads them to that width again.
for word do
  shift
  case $word in +*%[1-8]N*) word=$(printf '%s\n' "$word" | sed 's/%\([1-8]\)N/<\1:%N>/g') ;; esac
  set -- "$@" "$word"
done
said=$(/usr/lib/stand-in/date "$@") || exit
printf '%s\n' "$said" | perl -pe 's/<(\d):(\d{9})>/sprintf "%0*d", $1, $2/ge'
END
cat >/usr/bin/chown <<'END'
#!/bin/sh
# Even with -h, an argument that is a link to a folder stands for that folder.
owners=
for word do
  shift
  case $word in
    -*) ;;
    *) if [ -z "$owners" ]; then owners=$word; elif [ -L "$word" ] && [ -d "$word" ]; then word=$word/.; fi ;;
  esac
  set -- "$@" "$word"
done
exec "/usr/lib/cargo/bin/coreutils/${0##*/}" "$@"
END
cp /usr/bin/chown /usr/bin/chgrp
chmod 755 /usr/bin/date /usr/bin/chown /usr/bin/chgrp

# systemd 258 starts systemd-resolved through two sockets.
for name in varlink monitor; do
  printf '[Socket]\nListenStream=/run/resolved-%s\nService=systemd-resolved.service\n[Install]\nWantedBy=sockets.target\n' \
    $name >/usr/lib/systemd/system/systemd-resolved-$name.socket
  systemctl enable systemd-resolved-$name.socket
done
