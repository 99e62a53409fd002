sshd:
  port: 22
  users: []
  groups: []
  drop: []
  settings:
    # Keys only
    AuthenticationMethods: publickey
    PasswordAuthentication: no
    KbdInteractiveAuthentication: no
    AuthorizedKeysFile: .ssh/authorized_keys
    IgnoreUserKnownHosts: yes
    UsePAM: yes
    MaxAuthTries: 2
    MaxStartups: 10:30:60
    LoginGraceTime: 30
    KexAlgorithms: &kex -diffie-hellman-*,ecdh-*
    MACs: &macs -hmac-sha1*,umac-64*

    # What users can do
    AllowAgentForwarding: no
    AllowTcpForwarding: no
    AllowStreamLocalForwarding: no
    AcceptEnv: LANG LC_*
    Subsystem: sftp internal-sftp

    # Messages in the encrypted channel replace TCPKeepAlive, which others can forge.
    ClientAliveInterval: 300
    TCPKeepAlive: no
    Compression: no

    LogLevel: VERBOSE
    DebianBanner: no
    PrintMotd: no
  match:
    # The agent of a user may offer several keys before the right one. Names that do not exist are in no group.
    Group *: {MaxAuthTries: 6}
  client:
    KexAlgorithms: *kex
    MACs: *macs
    CheckHostIP: yes
    GSSAPIAuthentication: no
    PasswordAuthentication: no

firewall:
  open:
    ssh: {ports: !LOOKUP {field: sshd.port, self: only}}
fail2ban:
  jails:
    sshd: {port: !LOOKUP {field: sshd.port, self: only}}
