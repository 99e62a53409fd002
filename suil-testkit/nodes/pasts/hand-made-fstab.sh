# An fstab written by hand: a path that ends with a slash, and swap space named by its UUID.
# shellcheck shell=sh
mkdir -p /srv/cache
dd if=/dev/zero of=/srv/swap bs=64k count=16 2>/dev/null
chmod 600 /srv/swap
mkswap -U 6f1d0c9e-3b57-4c1a-9d0e-2a7b8c4d5e6f /srv/swap >/dev/null
printf '%s\n' '# Added for the shop' 'tmpfs	/srv/cache/   tmpfs  size=4m' \
  'UUID=6f1d0c9e-3b57-4c1a-9d0e-2a7b8c4d5e6f none swap noauto 0 0' >>/etc/fstab
systemctl daemon-reload
mount /srv/cache
