pasts: [redhat]
works:
  outside: ssh -F "$SSH_CONFIG" "$NODE" sudo true
steps:
  - role:
      modules: [users, sshd, firewall, chrony, logs]
      users: {accounts: {ann: {sudo: yes, keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMXrQTb4zjlL4NnbE3hLaXwq1mOvBkDq8Yy8mN6nWQ0B ann@laptop]}}}
    hides: [may not work, chrony.conf is replaced]
    holds:
      inside: |
        runuser -u ann -- sudo -n true
        sshd -T | grep -ix 'macs hmac-sha2-512-etm@openssh.com,hmac-sha2-256'
        sshd -T | grep -ix 'x11forwarding no'
        ! grep DebianBanner /etc/ssh/sshd_config || exit 1
        grep -x 'pool 2.rocky.pool.ntp.org iburst' /etc/chrony.conf
        grep -x 'driftfile /var/lib/chrony/drift' /etc/chrony.conf
      outside: '! ssh -F "$SSH_CONFIG" -l root "$NODE" true'
  # sshd -t accepts an address that the host does not have. ann keeps her access when she leaves the data.
  - files: {data/common.yaml: "deployment: {prune: no}"}
    role: {modules: [sshd], sshd: {settings: {ListenAddress: 192.0.2.99}}}
    exit: 1
    says: [Cannot bind any address]
