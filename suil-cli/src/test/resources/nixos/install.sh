# Makes a Debian host look like NixOS: it has Nix, and activates /boot/default when it starts.
set -e
rm /etc/os-release
printf 'ID=nixos\nVERSION_ID=25.11\n' >/etc/os-release
touch /etc/NIXOS
mkdir -p /etc/nix /boot
printf '%s =\n' build-users-group substituters >/etc/nix/nix.conf
cat >/etc/systemd/system/stage-2.service <<'UNIT'
[Unit]
Before=ssh.service
ConditionPathExists=/boot/default
[Service]
Type=oneshot
ExecStart=/bin/cp -PT /boot/default /run/booted-system
ExecStart=/boot/default/bin/switch-to-configuration test
[Install]
WantedBy=multi-user.target
UNIT
systemctl -q enable stage-2
