releases: [bookworm, trixie, forky]
packages: [openssh-client]
pasts: [ssh-people, ssh-drop-ins, listeners]
works:
  inside: |
    login-as ann
    bash -c 'cat </dev/tcp/127.0.0.1/8080' | grep hello
  outside: ssh -F "$SSH_CONFIG" "$NODE" true
steps:
  - role: {modules: [sshd], sshd: {users: [deploy, ann]}}
    exit: 1
    says: [60-users.conf adds olduser, 70-office.conf has PermitRootLogin yes under Match Address]
  - before: |
      rm /etc/ssh/sshd_config.d/60-users.conf
      sed -i /PermitRootLogin/d /etc/ssh/sshd_config.d/70-office.conf
    says: [70-office.conf has AllowTcpForwarding yes]
    holds: |
      ! login-as olduser || exit 1
      ! login-as root
  - role: {modules: [sshd], sshd: {users: [deploy, ann], settings: {Port: 8080}}}
    exit: 1
    says: ["sshd does not listen on 0.0.0.0:8080"]
  - before: echo 'SSHD_OPTS=-oAllowUsers=olduser' >/etc/default/ssh
    role: {modules: [sshd], sshd: {users: [deploy, ann], settings: {PrintLastLog: no}}}
    says: ["sshd runs with allowusers olduser: see SSHD_OPTS"]
    holds: "true"
