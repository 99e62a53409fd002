# What both hosts have before suil comes.
# shellcheck shell=sh
set -e
echo 'by hand' >/etc/found.conf
printf 'size = 1\nother = 2\n' >/etc/edited.conf
echo 'colour = none' >/etc/replaced.conf
useradd -m -s /bin/sh found
update-alternatives --quiet --install /usr/bin/pager pager /bin/true 1
mkdir /srv/host
# A reset keeps the kernel settings.
echo 7200 >/proc/sys/net/ipv4/tcp_keepalive_time
echo program >/root/program
tar -C /root --mtime=@0 -cf /root/program.tar program
# Packages install faster without these.
printf '%s\n' force-unsafe-io 'path-exclude /usr/share/locale/*/LC_MESSAGES/*' >/etc/dpkg/dpkg.cfg.d/fast
# apt is many times faster with an index of only the packages that the mirror has.
for list in /var/lib/apt/lists/*_Packages; do
  awk 'NR == FNR { for (i = 1; i <= NF; i++) has[$i] = 1; next } $2 in has' /root/mirror RS= 'ORS=\n\n' "$list" >/root/list
  touch -r "$list" /root/list
  mv /root/list "$list"
done
