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

ln -s /usr/lib/cargo/bin/sudo /usr/lib/cargo/bin/visudo /usr/lib/cargo/bin/coreutils/* /usr/local/bin
# Ubuntu 26.04 still has these three from GNU.
/usr/bin/rm /usr/local/bin/cp /usr/local/bin/mv /usr/local/bin/rm

# systemd 258 starts systemd-resolved through two sockets.
for name in varlink monitor; do
  printf '[Socket]\nListenStream=/run/resolved-%s\nService=systemd-resolved.service\n[Install]\nWantedBy=sockets.target\n' \
    $name >/usr/lib/systemd/system/systemd-resolved-$name.socket
  systemctl enable systemd-resolved-$name.socket
done
