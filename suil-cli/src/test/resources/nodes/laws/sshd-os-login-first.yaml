# OS Login is on before the first apply.
releases: [bullseye, trixie, forky]
packages: [openssh-client]
pasts: [ssh-people, ssh-second-factor, google-agent]
works: login-twice ann
steps:
  - before: echo on 2fa >/etc/os-login && google-agent && systemctl reload ssh
    role: {modules: [sshd]}
    hides: [will stop, keys from, "ann (", keeps these lines]
    holds: |
      login-as ann 2>&1 | grep -F 'Permission denied (keyboard-interactive)'
      login-as fay 2>&1 | grep -F 'Permission denied (keyboard-interactive)'
  # Nothing of it remains when it is switched off.
  - before: echo >/etc/os-login && google-agent && systemctl reload ssh
    hides: [Risks]
    holds: |
      login-as ann
      login-as fay 2>&1 | grep -F 'Permission denied (publickey)'
