#!/bin/sh -e
# Has the arguments, checks and exit codes of switch-to-configuration. The boot loader is the link /boot/default.
system=$(readlink -f "${0%/bin/*}")
mkdir -p /run/nixos
exec 9>/run/nixos/switch-to-configuration.lock
flock -n 9 || { echo 'another switch holds the lock'; exit 1; }
echo "$1" >>/var/log/activations
dbus() { sed -n 's/.*"dbus-implementation": "\(.*\)".*/\1/p' "$1/switch-inhibitors" 2>/dev/null || true; }
old=$(dbus /run/current-system) new=$(dbus "$system")
if [ "$1" != boot ] && [ "$NIXOS_NO_CHECK" != 1 ] && [ -n "$old" ] && [ -n "$new" ] && [ "$old" != "$new" ]; then
  echo "a switch inhibitor changes from $old to $new"
  exit 1
fi
[ "$1" = test ] || ln -sfn "$system" /boot/default
[ "$1" != boot ] || exit 0
cmp -s "$system/init-interface-version" /run/booted-system/init-interface-version || exit 100
ln -sfn "$system" /run/current-system
while read -r user; do id "$user" >/dev/null 2>&1 || useradd --system "$user"; done <"$system/users"
systemctl stop shop.service 'microvm@*' || true
systemctl reset-failed
cp "$system"/etc/systemd/system/* /run/systemd/system/
systemctl daemon-reload
[ ! -s "$system/etc/systemd/system/microvm@.service" ] || systemctl -q start microvm@vm-01.service || true
echo 'starting shop.service'
systemctl -q start shop.service || { echo 'failed units: shop.service'; exit 4; }
