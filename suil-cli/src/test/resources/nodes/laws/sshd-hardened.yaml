releases: [bullseye, bookworm, trixie, forky]
packages: [openssh-client]
pasts: [ssh-people, ssh-hardened]
works: |
  login-as ann
  login-as erik -i /root/signed
  login-as fay
  test "$(login-as hal)" = 'only uploads'
  for name in olduser gus ida root; do login-as $name 2>&1 | grep 'Permission denied'; done
steps:
  - role: {modules: [sshd]}
    plan: [sshd_config cannot be replaced]
    exit: 1
    says: [a key alone would log in, "sshd.drop: [AuthenticationMethods]"]
  - role: {modules: [sshd], sshd: {match: &ida {User ida: {AuthenticationMethods: "publickey,publickey"}}}}
    plan: [DenyGroups barred, under Match Group upload, carl (keys in authorized_keys2), dora (has only a password)]
    hides: [not allowed]
    holds: login-as dora 2>&1 | grep -F 'Permission denied (publickey)'
  # Only the lines of the first apply are kept.
  - before: sed -i 's/^AllowUsers/& olduser/; /^DenyGroups/d' /etc/ssh/sshd_config
  - role: {modules: [sshd], sshd: {match: *ida, users: [deploy, gus], drop: [DenyGroups]}}
    plan: [DenyGroups barred, AllowUsers deploy ann]
    works: login-as gus && ! login-as ann
  # Without a list in the data, the host's own list counts again.
  - role: {modules: [sshd], sshd: {match: *ida}}
    plan: [AllowUsers deploy ann]
    works: login-as ann && ! login-as olduser
