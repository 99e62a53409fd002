packages: [openssh-client]
pasts: [ssh-people]
works: login-as ann
steps:
  # The leaver goes although carl cannot log in.
  - before: |
      echo 'AllowUsers deploy a?n olduser' >>/etc/ssh/sshd_config
      systemctl reload ssh
      (umask 077; cat >/root/own) <<'END'
      -----BEGIN OPENSSH PRIVATE KEY-----
      b3BlbnNzaC1rZXktdjEAAAAABG5vbmUAAAAEbm9uZQAAAAAAAAABAAAAMwAAAAtzc2gtZW
      QyNTUxOQAAACA1wSj25sUkmaCmLRZQ2HMIHj9RNf7lY8c5/guFj0qaPQAAAJAqHR+fKh0f
      nwAAAAtzc2gtZWQyNTUxOQAAACA1wSj25sUkmaCmLRZQ2HMIHj9RNf7lY8c5/guFj0qaPQ
      AAAEADr6f0NWMGUZvAuS+hDVg2XfdfsnReJi9GuItpfUITbTXBKPbmxSSZoKYtFlDYcwge
      P1E1/uVjxzn+C4WPSpo9AAAACmFubkBsYXB0b3ABAgM=
      -----END OPENSSH PRIVATE KEY-----
      END
    role:
      modules: [sshd, users]
      users: &users
        accounts:
          aen: &key {keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIDXBKPbmxSSZoKYtFlDYcwgeP1E1/uVjxzn+C4WPSpo9]}
          carl: *key
          dora: {keys: []}
          olduser: {absent: yes}
    exit: 1
    says: ["carl cannot log in: /etc/ssh/sshd_config has AllowUsers deploy a?n olduser"]
    hides: [aen cannot, dora cannot]
    holds: |
      login-as aen -i /root/own
      login-as carl -i /root/own 2>&1 | grep 'Permission denied'
      ! id olduser
  # The data lets carl in, and keeps aen out on purpose.
  - role: {modules: [users, sshd], users: *users, sshd: {users: [deploy, ann, carl]}}
    hides: [aen cannot]
    holds: login-as carl -i /root/own && ! login-as aen -i /root/own
  # A rule for some addresses may be meant, and so is one of the user's own modules.
  - before: |
      printf 'Match Address 192.0.2.0/24\n  DenyUsers emil\n' >/etc/ssh/sshd_config.d/office.conf
      touch /etc/ssh/sshd_config.d/edited.conf
    role:
      modules: [users, sshd, own]
      users: {accounts: {carl: *key, emil: *key, fay: *key, gus: *key}}
      sshd: {users: [deploy, ann, carl, emil, fay, gus]}
    files:
      modules.yaml: {modules: {users: {builtin: true}, sshd: {builtin: true}}}
      modules/own/module.yaml:
        resources:
          - {file: /etc/ssh/sshd_config.d/no.conf, content: DenyGroups fay, notify: reload ssh}
          - {line: /etc/ssh/sshd_config.d/edited.conf, text: DenyGroups gus, notify: reload ssh}
    hides: [cannot log in]
    holds: login-as emil -i /root/own && ! login-as fay -i /root/own
  - role:
      modules: [users, sshd]
      users: {accounts: {emil: {<<: *key, shell: /bin/zsh}}}
      sshd: {users: [deploy, ann, emil]}
    exit: 1
    says: [/bin/zsh is not installed]
    holds: "! login-as emil -i /root/own"
