# Leaves logins over SSH with no programs but the arguments. The rest of the host keeps all of them.
# shellcheck shell=sh
set -e
mkdir -p /opt/bare/usr/bin /opt/bare/usr/sbin /etc/systemd/system/ssh.service.d
cp "$(command -v nsenter)" /opt/nsenter
rm -f /opt/bare/usr/*/*
for program in sh sshd sudo "$@"; do
  for file in "/usr/bin/$program" "/usr/sbin/$program"; do
    [ -e "$file" ] || continue
    case $program in
      # These run programs of their own, such as the scripts of a package, or must reach the rest of the host.
      apt* | dpkg* | debconf* | locale-gen | mount | umount)
        # shellcheck disable=SC2016 # for the script
        printf '#!/bin/sh\nexec /opt/nsenter -t 1 -m -w"$PWD" %s "$@"\n' "$file" >"/opt/bare$file"
        chmod 755 "/opt/bare$file"
        ;;
      *) cp -pL "$file" "/opt/bare$file" ;;
    esac
  done
done
if [ ! -e /etc/systemd/system/ssh.service.d/bare.conf ]; then
  usermod -s /bin/sh deploy
  usermod -s /bin/sh root
  printf '%s\n' '[Service]' 'BindPaths=/opt/bare/usr/bin:/usr/bin /opt/bare/usr/sbin:/usr/sbin' >/etc/systemd/system/ssh.service.d/bare.conf
  systemctl daemon-reload
  systemctl restart ssh
fi
