# What both hosts have before suil comes.
# shellcheck shell=sh
set -e
echo 'by hand' >/etc/found.conf
printf 'size = 1\nother = 2\n' >/etc/edited.conf
echo 'colour = none' >/etc/replaced.conf
useradd -m -s /bin/sh found
update-alternatives --quiet --install /usr/bin/pager pager /bin/true 1
echo program >/root/program
tar -C /root --mtime=@0 -cf /root/program.tar program
