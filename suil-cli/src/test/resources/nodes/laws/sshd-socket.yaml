releases: [bookworm, trixie, forky]
packages: [openssh-client]
pasts: [ssh-socket, ssh-people, ssh-cloud-init]
works:
  inside: login-as ann
  outside: ssh -F "$SSH_CONFIG" "$NODE" true
steps:
  - role: {modules: [sshd]}
    plan: [root (not allowed), carl (keys in authorized_keys2), dora (has only a password)]
    holds: |
      ! login-as root || exit 1
      login-as dora 2>&1 | grep -F 'Permission denied (publickey)'
  # sshd -t accepts an address that the host does not have.
  - role: {modules: [sshd], sshd: {settings: {ListenAddress: 192.0.2.99}}}
    exit: 1
    says: [Cannot bind any address]
