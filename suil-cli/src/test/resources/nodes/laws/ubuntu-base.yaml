releases: [bullseye, bookworm, trixie]
pasts: [ubuntu]
works:
  outside: ssh -F "$SSH_CONFIG" "$NODE" sudo true
steps:
  # fail2ban would ban this machine for its refused logins as root.
  - before: |
      ufw allow 22/tcp && ufw allow 53 && ufw --force enable && systemctl enable ufw
      # hardening warns of these lines, and asks to remove them.
      sed -i /log_martians/d /etc/ufw/sysctl.conf
    role:
      modules: [base, unbound]
      fail2ban: {ignore: [198.18.0.0/15]}
      users: {accounts: {ann: {sudo: yes, keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMXrQTb4zjlL4NnbE3hLaXwq1mOvBkDq8Yy8mN6nWQ0B ann@laptop]}}}
      logs: {files: {shop: {paths: [/var/log/shop.log]}}}
      unbound: {allow: [198.18.0.0/15], records: ["new.example.com. A 192.0.2.8"]}
    hides: [may not work]
    holds:
      inside: |
        runuser -u ann -- sudo -n true
        getent hosts new.example.com | grep 192.0.2.8
        test "$(dig +short "@$(hostname -I | cut -d ' ' -f 1)" new.example.com)" = 192.0.2.8
        ! systemctl is-active ssh.socket systemd-resolved || exit 1
        chronyd -p | grep -E '^(pool ntp.ubuntu.com iburst|sourcedir /etc/chrony/sources.d)$'
        timeout 30 sh -c 'until fail2ban-client status sshd; do sleep 1; done'
      outside: '! ssh -F "$SSH_CONFIG" -l root "$NODE" true'
