# After ssh-people: ann has a password too, which PAM can ask for as a second factor. `login-twice USER` gives both.
# shellcheck shell=sh
echo ann:secret | chpasswd
printf '#!/bin/sh\necho secret\n' >/usr/local/bin/answer
cat >/usr/local/bin/login-twice <<'END'
#!/bin/sh
SSH_ASKPASS=/usr/local/bin/answer SSH_ASKPASS_REQUIRE=force exec ssh -n -i /root/key -o StrictHostKeyChecking=no \
  -o LogLevel=ERROR -o PreferredAuthentications=publickey,keyboard-interactive "$1@127.0.0.1" true
END
chmod +x /usr/local/bin/answer /usr/local/bin/login-twice
[ "$(sshd -T | grep -ci ^persourcepenalties)" = 0 ] || echo 'PerSourcePenalties no' >/etc/ssh/sshd_config.d/tries.conf
systemctl try-reload-or-restart ssh
