# fail2ban runs with another action than the default, a second jail, and a limit in jail.d.
# shellcheck shell=sh
apt-get -q -y --no-install-recommends install fail2ban python3-systemd nftables
cat >/etc/fail2ban/jail.local <<'END'
[DEFAULT]
backend = systemd
banaction = nftables-multiport
ignoreip = 192.0.2.7
[pam-generic]
enabled = true
END
printf '[sshd]\nmaxretry = 50\n' >/etc/fail2ban/jail.d/patient.local
systemctl restart fail2ban
for _ in $(seq 100); do
  ! fail2ban-client status sshd >/dev/null 2>&1 || break
  sleep 0.2
done
