#!/bin/sh
# Turns a copy of the base into a system that boots its own kernel. Runs in that copy. Arguments: the packages.
set -eu
export DEBIAN_FRONTEND=noninteractive
here=/usr/local/lib/suil-node

echo '/dev/vda / ext4 defaults 0 0' >/etc/fstab
mkdir -p /etc/initramfs-tools/conf.d /usr/share/initramfs-tools/modules.d
printf 'MODULES=list\nRESUME=none\nFSTYPE=ext4\n' >/etc/initramfs-tools/conf.d/suil-node
printf '%s\n' virtio_pci virtio_blk virtio_net virtio_console ext4 >/usr/share/initramfs-tools/modules.d/suil-node

printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d
chmod +x /usr/sbin/policy-rc.d
find /etc/systemd/system -type l | sort >/tmp/enabled
apt-get install -qy --no-install-recommends -o Dpkg::Options::=--force-unsafe-io "$@"
apt-get clean
find /etc/systemd/system -type l -path '*.wants/*' | sort | comm -13 /tmp/enabled - | xargs rm -f
rm /usr/sbin/policy-rc.d /tmp/enabled
echo '# no name server: see /etc/hosts' >/etc/resolv.conf

cat >/etc/systemd/system/suil-node-identity.service <<UNIT
[Unit]
DefaultDependencies=no
ConditionPathExists=!/etc/ssh/ssh_host_ed25519_key
After=systemd-remount-fs.service
Before=sysinit.target systemd-networkd.service
[Service]
Type=oneshot
ExecStart=/bin/sh $here/first-boot.sh
[Install]
WantedBy=sysinit.target
UNIT
cat >/etc/systemd/system/suil-node-agent.service <<UNIT
[Unit]
IgnoreOnIsolate=yes
[Service]
ExecStart=/bin/sh -c 'exec python3 $here/agent.py'
Restart=always
KillMode=process
[Install]
WantedBy=multi-user.target
UNIT
systemctl enable systemd-networkd suil-node-identity suil-node-agent
systemctl mask systemd-networkd-wait-online getty.target getty-static sshd-keygen ldconfig e2scrub_reap
# Emulation on a busy machine is too slow for the usual limits.
mkdir -p /etc/systemd/system.conf.d /etc/systemd/system/service.d
printf '[Manager]\nDefaultTimeoutStartSec=15min\nDefaultDeviceTimeoutSec=15min\n' >/etc/systemd/system.conf.d/suil-node.conf
printf '[Service]\nWatchdogSec=0\n' >/etc/systemd/system/service.d/suil-node.conf
systemd-machine-id-setup
: >/etc/machine-id
/usr/lib/systemd/systemd-update-done || true

sed -i 's/^SELINUX=.*/SELINUX=enforcing/' /etc/selinux/config
rm -f /.autorelabel
setfiles -m -F -e /proc /etc/selinux/default/contexts/files/file_contexts /
