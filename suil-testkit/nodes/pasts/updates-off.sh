# An image that switches apt's daily job off, and later changes by hand to its settings and timers.
# shellcheck shell=sh
cd /etc/apt/apt.conf.d || exit 1
echo 'APT::Periodic::Enable "0";' >02periodic
echo 'Unattended-Upgrade::Automatic-Reboot "true";' >51reboot
echo 'APT::Periodic::Unattended-Upgrade "0";' >99quiet
systemctl mask --now apt-daily-upgrade.timer
