# chronyd serves the time to others, and never sets the clock.
# shellcheck shell=sh
apt-get -q -y --no-install-recommends install chrony
mkdir -p /etc/systemd/system/chrony.service.d
printf '%s\n' '[Unit]' ConditionCapability= ConditionVirtualization= '[Service]' User= >/etc/systemd/system/chrony.service.d/serve.conf
echo 'DAEMON_OPTS=-x' >/etc/default/chrony
printf '%s\n' 'allow 127.0.0.1' 'local stratum 8' >/etc/chrony/chrony.conf
systemctl daemon-reload
systemctl restart chrony
