# People log in: ann and olduser with a key, carl with a key in authorized_keys2, dora with a password, and root.
# shellcheck shell=sh
ssh-keygen -q -t ed25519 -N '' -f /root/key
for name in ann olduser carl dora; do
  useradd -m -s /bin/bash "$name"
  install -d -o "$name" -m 700 "/home/$name/.ssh"
done
install -o ann /root/key.pub /home/ann/.ssh/authorized_keys
install -o olduser /root/key.pub /home/olduser/.ssh/authorized_keys
install -o carl /root/key.pub /home/carl/.ssh/authorized_keys2
mkdir -p /root/.ssh
cat /root/key.pub >>/root/.ssh/authorized_keys
echo dora:secret | chpasswd
# `login-as USER [OPTION...]` succeeds if the key gets in.
cat >/usr/local/bin/login-as <<'END'
#!/bin/sh
name=$1
shift
exec ssh -n -i /root/key -o BatchMode=yes -o StrictHostKeyChecking=no -o LogLevel=ERROR "$@" "$name@127.0.0.1" true
END
chmod +x /usr/local/bin/login-as
