releases: [bookworm, trixie]
packages: [openssh-client]
pasts: [ssh-people]
works: login-as olduser
steps:
  - role: {modules: [sshd], sshd: {settings: {PasswordAuthentication: yes}}}
    plan: [nobody could use a login method]
    exit: 1
    says: [PasswordAuthentication has no effect]
  - role: {modules: [sshd], sshd: {match: {User ann: {KbdInteractiveAuthentication: yes, AuthenticationMethods: password}}}}
    exit: 1
    says: [KbdInteractiveAuthentication has no effect]
  # Only one user is limited to keys.
  - role:
      modules: [sshd]
      sshd:
        settings: {PasswordAuthentication: yes, AuthenticationMethods: !delete }
        match: {User olduser: {AuthenticationMethods: publickey}}
    hides: [has no effect]
    holds: ssh -o BatchMode=yes -o StrictHostKeyChecking=no ann@localhost 2>&1 | grep -F 'Permission denied (publickey,password)'
  # A block in a drop-in uses the method.
  - before: printf 'Match User ann\n  AuthenticationMethods password\n' >/etc/ssh/sshd_config.d/ann.conf
    role: {modules: [sshd], sshd: {settings: {PasswordAuthentication: yes}}}
    hides: [has no effect]
    holds: ssh -o BatchMode=yes -o StrictHostKeyChecking=no ann@localhost 2>&1 | grep -F 'Permission denied (password)'
  # What the host already has blocks no other change.
  - before: rm /etc/ssh/sshd_config.d/ann.conf
    role: {modules: [sshd], sshd: {settings: {PasswordAuthentication: yes, MaxSessions: 7}}}
    plan: [PasswordAuthentication has no effect]
    holds: sshd -T | grep -ix 'maxsessions 7'
