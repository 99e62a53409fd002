# After ssh-people: sshd_config has rules from hardening guides. erik has a certificate, and a command finds fay's key.
# shellcheck shell=sh
groupadd barred
groupadd upload
for name in erik fay gus hal ida; do useradd -m -s /bin/bash "$name"; done
for name in gus hal ida; do install -D -m 644 /root/key.pub "/home/$name/.ssh/authorized_keys"; done
usermod -G barred gus
usermod -G upload hal
ssh-keygen -q -t ed25519 -N '' -f /root/ca
ssh-keygen -q -t ed25519 -N '' -f /root/signed
ssh-keygen -q -s /root/ca -I erik -n erik /root/signed.pub
cp /root/ca.pub /etc/ssh/ca.pub
install -D -m 644 /root/key.pub /etc/ssh/keys/fay
cat >>/etc/ssh/sshd_config <<'END'
AllowUsers deploy ann carl dora
allowusers=erik fay gus hal ida
DenyGroups	barred
TrustedUserCAKeys "/etc/ssh/ca.pub"
AuthorizedKeysCommand /bin/cat /etc/ssh/keys/%u
AuthorizedKeysCommandUser nobody
PasswordAuthentication no
Match Group upload
    ForceCommand echo only\ uploads
Match User dora Address 127.0.0.0/8
    PasswordAuthentication yes
Match User ida
    AuthenticationMethods publickey,publickey
END
[ "$(sshd -T | grep -ci ^persourcepenalties)" = 0 ] || echo 'PerSourcePenalties no' >/etc/ssh/sshd_config.d/tries.conf
systemctl try-reload-or-restart ssh
