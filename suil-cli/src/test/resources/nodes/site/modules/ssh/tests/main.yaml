# The result is compared with main.golden. To update it: suil test --module ssh --update
the defaults: {}

only two groups may log in:
  config: {allow_groups: [admins, deployers], password_authentication: yes}

an applied host stays as it is:
  state: applied
  want: nothing
