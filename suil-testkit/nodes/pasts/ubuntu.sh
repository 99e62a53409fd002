# A stand-in for Ubuntu's cloud image: Debian 11 becomes 22.04, Debian 12 becomes 24.04, and Debian 13 becomes 26.04.
# The programs stay Debian's. Each comment names the Ubuntu package that a fact comes from; livecd-rootfs builds the image.
# shellcheck shell=sh
case $(cat /etc/debian_version) in
  11.*) year=22 codename=jammy more=systemd-timesyncd ;;
  12.*) year=24 codename=noble more='systemd-timesyncd systemd-resolved' ;;
  13.*) year=26 codename=resolute more='chrony systemd-resolved sudo-rs rust-coreutils' ;;
  *) echo 'needs Debian 11, 12 or 13' >&2; exit 1 ;;
esac
units=/usr/lib/systemd/system
# shellcheck disable=SC2086 # a list of packages
apt-get -q -y --no-install-recommends install logrotate needrestart rsyslog ufw unattended-upgrades $more

# base-files
rm /etc/os-release
printf '%s\n' NAME=Ubuntu ID=ubuntu ID_LIKE=debian "VERSION_ID=\"$year.04\"" VERSION_CODENAME=$codename \
  UBUNTU_CODENAME=$codename >/etc/os-release

# systemd-resolved: it answers all names.
ln -sf ../run/systemd/resolve/stub-resolv.conf /etc/resolv.conf
systemctl enable --now systemd-resolved

# login, adduser: homes are private.
sed -i '/^#*HOME_MODE/d' /etc/login.defs
echo 'HOME_MODE 0750' >>/etc/login.defs

# livecd-rootfs: three groups, no passwords for SSH, and no temporary IPv6 addresses.
for group in admin lxd netdev; do groupadd -f -r $group; done
echo 'PasswordAuthentication no' >/etc/ssh/sshd_config.d/60-cloudimg-settings.conf
printf 'net.ipv6.conf.%s.use_tempaddr = 0\n' all default >/etc/sysctl.d/99-cloudimg-ipv6.conf

# cloud-init: the user ubuntu has the keys and sudo. With the same keys, root only gets a message.
useradd -m -s /bin/bash -c Ubuntu -G adm,cdrom,dip,lxd,sudo ubuntu
install -d -o ubuntu -g ubuntu -m 700 ~ubuntu/.ssh
install -o ubuntu -g ubuntu -m 600 /root/.ssh/authorized_keys ~ubuntu/.ssh
echo 'ubuntu ALL=(ALL) NOPASSWD:ALL' | install -m 440 /dev/stdin /etc/sudoers.d/90-cloud-init-users
sed -i 's/^./no-port-forwarding,no-agent-forwarding,no-X11-forwarding,command="echo log in as ubuntu;exit 142" &/' \
  /root/.ssh/authorized_keys

# procps: kernel settings that hardening also sets.
if [ $year = 26 ]; then prefix=/usr/lib/sysctl.d/55; else prefix=/etc/sysctl.d/10; fi
printf 'net.ipv6.conf.%s.use_tempaddr = 2\n' all default >$prefix-ipv6-privacy.conf
printf 'net.ipv4.conf.%s.rp_filter = 2\n' default all >$prefix-network-security.conf
echo 'kernel.kptr_restrict = 1' >$prefix-kernel-hardening.conf
echo 'kernel.sysrq = 176' >$prefix-magic-sysrq.conf
echo 'kernel.yama.ptrace_scope = 1' >$prefix-ptrace.conf
echo 'vm.mmap_min_addr = 65536' >$prefix-zeropage.conf
/lib/systemd/systemd-sysctl --prefix=/net/ipv4/conf --prefix=/net/ipv6/conf

# rsyslog: its group may write in /var/log. logrotate: it accepts that only because of this line.
useradd -r -U -G adm -d /nonexistent -s /usr/sbin/nologin syslog
echo 'z /var/log 0775 root syslog -' >/usr/lib/tmpfiles.d/00rsyslog.conf
systemd-tmpfiles --create 00rsyslog.conf
sed -i '1i su root adm' /etc/logrotate.conf

# apport: at each boot it sends core dumps to itself. A container cannot set that, so this one leaves a file.
if [ $year = 22 ]; then
  cat >/etc/init.d/apport <<'END'
#!/bin/sh
### BEGIN INIT INFO
# Provides: apport
# Required-Start: $local_fs
# Required-Stop: $local_fs
# Default-Start: 2 3 4 5
# Default-Stop:
### END INIT INFO
case $1 in start) touch /run/apport-dumps ;; stop) rm -f /run/apport-dumps ;; *) exit 3 ;; esac
END
  chmod 755 /etc/init.d/apport
  update-rc.d apport defaults
else
  printf '%s\n' '[Service]' Type=oneshot RemainAfterExit=yes 'ExecStart=/usr/bin/touch /run/apport-dumps' \
    '[Install]' WantedBy=multi-user.target >$units/apport.service
  systemctl enable apport
fi
systemctl daemon-reload
systemctl start apport
[ $year != 22 ] || exit 0

# needrestart: since 24.04 it restarts services without a question.
# shellcheck disable=SC2016 # Perl
echo '$nrconf{restart} = "a";' >/etc/needrestart/conf.d/ubuntu.conf

# openssh-server: the service requires the socket. A generator gives the socket the addresses of sshd_config.
generator=$units-generators/sshd-socket-generator
cat >$units/ssh.socket <<'END'
[Unit]
Before=sockets.target ssh.service
[Socket]
ListenStream=0.0.0.0:22
ListenStream=[::]:22
BindIPv6Only=ipv6-only
FreeBind=yes
[Install]
WantedBy=sockets.target
RequiredBy=ssh.service
END
cat >$generator <<'END'
#!/bin/sh
set -f
mkdir -p /run/sshd
addresses=$(/usr/sbin/sshd -T | awk 'tolower($1) == "listenaddress" { print "ListenStream=" $2 }' | LC_ALL=C sort)
case $(echo $addresses) in '' | 'ListenStream=0.0.0.0:22 ListenStream=[::]:22') exit 0 ;; esac
mkdir -p "$1/ssh.socket.d"
printf '[Socket]\nListenStream=\n%s\n' "$addresses" >"$1/ssh.socket.d/addresses.conf"
END
chmod 755 $generator
systemctl disable --now ssh
systemctl enable --now ssh.socket
[ $year != 24 ] || exit 0

# chrony: it replaces systemd-timesyncd. Its file has no pool; those in sources.d use NTS, one with its own certificate.
sed -i '/^pool /d' /usr/share/chrony/chrony.conf /etc/chrony/chrony.conf
{
  printf 'pool %s.ntp.ubuntu.com iburst maxsources 1 nts prefer\n' 1 2 3 4
  echo 'pool ntp-bootstrap.ubuntu.com iburst maxsources 1 nts certset 1'
} >/etc/chrony/sources.d/ubuntu-ntp-pools.sources
echo 'ntstrustedcerts 1 /etc/chrony/nts-bootstrap-ubuntu.crt' >/etc/chrony/conf.d/ubuntu-nts.conf
sed '/END CERTIFICATE/q' /etc/ssl/certs/ca-certificates.crt >/etc/chrony/nts-bootstrap-ubuntu.crt
systemctl try-restart chrony

# sudo-rs: it is the default, and the original is sudo.ws.
for path in /usr/bin/sudo /usr/sbin/visudo; do
  dpkg-divert --quiet --rename --divert $path.ws --add $path
  ln -s "/usr/lib/cargo/bin/${path##*/}" $path
done

# gnu-coreutils: GNU's programs have the prefix gnu. coreutils-from-uutils: the plain names are uutils, except for three.
# mkdir stays GNU's only here: that of 0.0.30 has no -Z yet, which the package of MariaDB uses.
uutils=/usr/lib/cargo/bin/coreutils
for path in $(dpkg-query -L coreutils | grep ^/usr/bin/); do
  name=${path##*/}
  /usr/bin/coreutils ln "$path" "/usr/bin/gnu$name"
  case $name in cp | mv | rm | mkdir) ;; *) [ ! -e "$uutils/$name" ] || /usr/bin/coreutils ln -sf "$uutils/$name" "$path" ;; esac
done

# rust-coreutils is 0.8.0 in the first images, and 0.0.30 here. These wrappers add two faults of 0.8.0: see ubuntu-uutils.yaml.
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

# systemd-resolved: two sockets start it.
for name in varlink monitor; do
  printf '[Socket]\nListenStream=/run/resolved-%s\nService=systemd-resolved.service\n[Install]\nWantedBy=sockets.target\n' \
    $name >$units/systemd-resolved-$name.socket
  systemctl enable systemd-resolved-$name.socket
done
