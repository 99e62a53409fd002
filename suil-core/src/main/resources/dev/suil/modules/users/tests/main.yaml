the example:
  config: &example
    groups: {ops: {}}
    accounts:
      ann:
        name: Ann Example
        keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMXrQTb4zjlL4NnbE3hLaXwq1mOvBkDq8Yy8mN6nWQ0B ann@laptop]
        groups: [ops]
        sudo: yes
      bob: {absent: yes}
  facts: {login: deploy}

an applied host stays as it is:
  config: *example
  facts: {login: deploy}
  state: applied
  want: nothing

who has left loses the account, and everything that still runs:
  config: {accounts: {bob: {absent: yes}}}
  facts: {login: deploy}
  state:
    from: applied
    user: {bob: {uid: 1001}}
    activity: {bob: {processes: [tmux], crontab: yes}}
  want:
    changes: [user bob]

an account without keys is refused:
  config: {accounts: {ann: {name: Ann Example}}}
  want:
    problems: [users.accounts.ann]

a name that is not one is refused:
  config: {accounts: {Ann: {keys: [ssh-ed25519 AAAA]}}}
  want:
    problems: [users.accounts]

a declared login has its sudo rule once:
  config: *example
  facts: {login: ann, own_sudo: ["ann ALL=(ALL:ALL) NOPASSWD: ALL"]}
  state: applied
  want: nothing
