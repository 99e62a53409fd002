steps:
  - before: |
      useradd -m dora
      echo 'dora ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/dora
      echo 'emil ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/emil.old
    role:
      modules: [users]
      users: {accounts: {dora: {keys: [], sudo: yes}, emil: {keys: [], sudo: yes}}}
    hides: [other files of sudo]
  - role:
      modules: [users]
      users: {accounts: {dora: {keys: []}, emil: {keys: []}}}
    plan: ["other files of sudo give them: dora (/etc/sudoers.d/dora)"]
    hides: [emil.old]
    holds: |
      runuser -u dora -- sudo -n true
      ! runuser -u emil -- sudo -n true
