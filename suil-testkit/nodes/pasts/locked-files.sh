# An immutable file, an append-only file, and a read-only file system.
# shellcheck shell=sh
command -v chattr >/dev/null || apt-get -q -y --no-install-recommends install e2fsprogs
mkdir -p /srv/locked /srv/frozen
echo 'tmpfs /srv/frozen tmpfs ro 0 0' >>/etc/fstab
systemctl daemon-reload
mount /srv/frozen
# In memory, so that the attributes cannot keep the host's disk from being removed.
mount -t tmpfs tmpfs /srv/locked
echo old | tee /srv/locked/fixed >/srv/locked/log
chattr +i /srv/locked/fixed
chattr +a /srv/locked/log
