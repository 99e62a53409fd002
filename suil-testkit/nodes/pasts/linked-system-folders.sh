# Folders and files of the system were moved to a data disk, and links lead to them.
# shellcheck shell=sh
mkdir -p /data /etc/modprobe.d
[ -e /etc/crontab ] || echo 'SHELL=/bin/sh' >/etc/crontab
for path in /root /etc/modprobe.d /etc/crontab; do
  mv "$path" /data/
  ln -s "/data/${path##*/}" "$path"
done
chmod 755 /data/root
