#!/bin/sh -e
# Has the arguments and exit codes of switch-to-configuration. The boot loader is the link /boot/default.
system=$(readlink -f "${0%/bin/*}")
echo "$1" >>/var/log/activations
[ "$1" = test ] || ln -sfn "$system" /boot/default
[ "$1" != boot ] || exit 0
cmp -s "$system/init-interface-version" /run/booted-system/init-interface-version || exit 100
ln -sfn "$system" /run/current-system
systemctl stop shop.service || true
cp "$system/etc/systemd/system/shop.service" /run/systemd/system/
systemctl daemon-reload
echo 'starting shop.service'
systemctl -q start shop.service || { echo 'failed units: shop.service'; exit 4; }
