# Drop-ins of sshd list who can log in, and admit root from one network.
# shellcheck shell=sh
echo 'AllowUsers deploy ann olduser carl dora root' >/etc/ssh/sshd_config.d/60-users.conf
cat >/etc/ssh/sshd_config.d/70-office.conf <<'END'
Match Address 127.0.0.0/8
    PermitRootLogin yes
    AllowTcpForwarding yes
END
systemctl try-reload-or-restart ssh
