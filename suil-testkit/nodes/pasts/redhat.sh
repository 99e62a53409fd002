# A stand-in for Rocky Linux 9: Debian's programs with the package names, units and files of Red Hat's packages.
# shellcheck shell=sh
apt-get -q -y --no-install-recommends install rpm chrony logrotate nftables
rm /etc/os-release
printf 'NAME="Rocky Linux"\nID=rocky\nID_LIKE="rhel centos fedora"\nVERSION_ID="9.4"\n' >/etc/os-release

mkdir -p /etc/rpm /etc/sysconfig /etc/crypto-policies/back-ends
echo '%_dbpath /var/lib/rpm' >/etc/rpm/macros
printf 'Name: system\nVersion: 1\nRelease: 1\nSummary: -\nLicense: none\nBuildArch: noarch\nProvides: %s\n%%description\n%%files\n' \
  'sudo openssh-server openssh-clients chrony logrotate nftables' >/root/system.spec
rpmbuild -bb --quiet /root/system.spec
rpm -i --nosignature /root/rpmbuild/RPMS/noarch/system-1-1.noarch.rpm

units=/usr/lib/systemd/system
systemctl disable --now ssh chrony
rm -r $units/ssh.service $units/ssh.socket $units/chrony.service /etc/init.d/ssh /etc/init.d/chrony /etc/default/ssh
# shellcheck disable=SC2016 # for systemd
printf '%s\n' '[Service]' Type=notify EnvironmentFile=-/etc/sysconfig/sshd 'ExecStart=/usr/sbin/sshd -D $OPTIONS' \
  'ExecReload=/bin/kill -HUP $MAINPID' KillMode=process RuntimeDirectory=sshd RuntimeDirectoryPreserve=yes \
  '[Install]' WantedBy=multi-user.target >$units/sshd.service
printf '%s\n' '[Unit]' Conflicts=sshd.service '[Socket]' ListenStream=22 Accept=yes '[Install]' WantedBy=sockets.target \
  >$units/sshd.socket
printf '%s\n' '[Service]' 'ExecStart=/usr/sbin/chronyd -n -x -f /etc/chrony.conf' '[Install]' WantedBy=multi-user.target \
  >$units/chronyd.service
echo 'makestep 1.0 3' >/etc/chrony.conf
echo 'MACs hmac-sha2-512-etm@openssh.com,hmac-sha2-256' >/etc/crypto-policies/back-ends/opensshserver.config
printf '%s\n' 'Include /etc/crypto-policies/back-ends/opensshserver.config' 'SyslogFacility AUTHPRIV' \
  'ChallengeResponseAuthentication no' 'GSSAPIAuthentication yes' 'UsePAM yes' 'X11Forwarding yes' \
  >/etc/ssh/sshd_config.d/50-redhat.conf
systemctl daemon-reload
systemctl enable --now sshd chronyd
