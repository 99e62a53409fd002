pasts: [router, linked-system-folders, hand-made-sysctl, hand-made-fstab]
works:
  inside: |
    test "$(sysctl -n net.ipv4.ip_forward)" = 1
    findmnt /srv/cache
  outside: ssh -F "$SSH_CONFIG" "$NODE" sudo true
steps:
  # fail2ban would ban this machine for its refused logins as root.
  - role: {modules: [base], fail2ban: {ignore: [198.18.0.0/15]}}
    before: printf '%s\n' even_deny_root 'deny = 3' >>/etc/security/faillock.conf
    plan: [faillock.conf keeps even_deny_root, faillock.conf loses deny = 3]
    holds:
      inside: |
        grep -x even_deny_root /etc/security/faillock.conf
        test "$(sysctl -n net.ipv4.tcp_syncookies)" = 1
        timeout 30 sh -c 'until fail2ban-client status sshd; do sleep 1; done'
      outside: '! ssh -F "$SSH_CONFIG" -l root "$NODE" true'
