# cloud-init has switched on passwords for SSH, in a drop-in.
# shellcheck shell=sh
echo 'PasswordAuthentication yes' >/etc/ssh/sshd_config.d/50-cloud-init.conf
systemctl try-reload-or-restart ssh
