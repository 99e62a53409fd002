releases: [bullseye, trixie, forky]
packages: [openssh-client]
pasts: [ssh-people, ssh-second-factor]
works: login-twice ann
steps:
  - before: |
      sed -i -E 's/^(ChallengeResponse|KbdInteractive)Authentication no/\1Authentication yes/' /etc/ssh/sshd_config
      printf 'Match User ann\n  AuthenticationMethods publickey,keyboard-interactive\n' >>/etc/ssh/sshd_config
      systemctl reload ssh
    role: {modules: [sshd]}
    plan: [sshd_config cannot be replaced]
    exit: 1
    says: [a key alone would log in, KbdInteractiveAuthentication]
    holds: login-as ann 2>&1 | grep -F 'Permission denied (keyboard-interactive)'
  # Here sshd can check a file, but cannot describe it.
  - before: |
      printf '#!/bin/sh\ncase $1 in -[TG]) echo no such mode >&2; exit 1; esac\nexec /usr/sbin/sshd "$@"\n' >/usr/local/sbin/sshd
      chmod +x /usr/local/sbin/sshd
      echo 'Defaults secure_path=/usr/local/sbin:/usr/sbin:/usr/bin:/sbin:/bin' >/etc/sudoers.d/zz-path
    plan: [sshd_config cannot be replaced]
    exit: 1
    says: ["sshd cannot say who could log in with the new sshd_config: no such mode"]
  # Here it can describe only the new file.
  - before: sed -i 's|^case $1 in -.TG.)|case $* in *stdin*) ;; -T*)|' /usr/local/sbin/sshd
    exit: 1
    says: [sshd cannot say who can log in today, "sshd.drop: [AuthenticationMethods]"]
  - before: rm /usr/local/sbin/sshd
    role:
      modules: [sshd]
      sshd: {match: {User ann: {AuthenticationMethods: "publickey,keyboard-interactive", KbdInteractiveAuthentication: yes}}}
    hides: [cannot be replaced, unknown, "-> yes"]
    holds: |
      login-as ann 2>&1 | grep -F 'Permission denied (keyboard-interactive)'
      login-as olduser
      sshd -T -C user=dora,host=h,addr=192.0.2.1 | grep -ix 'kbdinteractiveauthentication no'
      test -z "$(ssh -G localhost 2>&1 >/dev/null | grep -i option)"
