# Others change sshd_config after the first apply, and so does the data.
releases: [bookworm, forky]
packages: [openssh-client]
pasts: [ssh-people, google-agent]
works: login-as ann
steps:
  # The new file repairs the old one.
  - before: echo 'MaxAuthTries many' >>/etc/ssh/sshd_config
    role: {modules: [sshd]}
    plan: [sshd cannot say who can log in today]
    hides: [will stop]
  - before: echo on plugin >/etc/os-login && google-agent && systemctl reload ssh
    plan: [nothing to do]
    holds: login-as fay
  - before: printf 'Match User olduser\nForceCommand echo limited\n' >/var/google-users.d/olduser
    role: {modules: [sshd], sshd: {settings: {Banner: /etc/hostname}, match: {User carl: {PermitTTY: no}}}}
    hides: [Risks]
    holds: login-as fay && login-as olduser | grep limited
  - before: |
      echo >/etc/os-login && google-agent
      sed -i '1i AuthorizedKeysCommand /bin/cat /etc/ssh/keys/%u\nAuthorizedKeysCommandUser root\nPermitRootLogin yes' /etc/ssh/sshd_config
    plan: [these logins over SSH end, keys from AuthorizedKeysCommand, root (not allowed)]
    holds: "! login-as fay"
