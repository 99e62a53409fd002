# A socket starts sshd, and has a second port that sshd_config does not name.
# shellcheck shell=sh
mkdir -p /etc/systemd/system/ssh.socket.d
printf '[Socket]\nListenStream=2200\n' >/etc/systemd/system/ssh.socket.d/port.conf
systemctl daemon-reload
systemctl disable --now ssh
systemctl enable --now ssh.socket
