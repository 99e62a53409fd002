# A socket starts sshd, as on Ubuntu.
# shellcheck shell=sh
systemctl disable --now ssh
systemctl enable --now ssh.socket
