pasts: [ssh-people, directory-users]
works: login-as olduser
steps:
  # The module 'team' adds to what 'users' declares for ann.
  - before: |
      # This key is only for this test.
      (umask 077; cat >/root/team) <<'END'
      -----BEGIN OPENSSH PRIVATE KEY-----
      b3BlbnNzaC1rZXktdjEAAAAABG5vbmUAAAAEbm9uZQAAAAAAAAABAAAAMwAAAAtzc2gtZW
      QyNTUxOQAAACA1wSj25sUkmaCmLRZQ2HMIHj9RNf7lY8c5/guFj0qaPQAAAJAqHR+fKh0f
      nwAAAAtzc2gtZWQyNTUxOQAAACA1wSj25sUkmaCmLRZQ2HMIHj9RNf7lY8c5/guFj0qaPQ
      AAAEADr6f0NWMGUZvAuS+hDVg2XfdfsnReJi9GuItpfUITbTXBKPbmxSSZoKYtFlDYcwge
      P1E1/uVjxzn+C4WPSpo9AAAACmFubkBsYXB0b3ABAgM=
      -----END OPENSSH PRIVATE KEY-----
      END
    role:
      modules: [users, team]
      users: {accounts: {ann: {keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMXrQTb4zjlL4NnbE3hLaXwq1mOvBkDq8Yy8mN6nWQ0B], groups: [adm]}}}
    files:
      modules.yaml: {modules: {users: {builtin: true}, team: {}}}
      modules/team/module.yaml:
        resources:
          - {package: sudo, hold: no}
          - group: team
          - {user: [ann, ldapu], groups: [team]}
          - {authorized_key: [ann, ldapu], key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIDXBKPbmxSSZoKYtFlDYcwgeP1E1/uVjxzn+C4WPSpo9}
          - {file: /srv/shared, content: hello, group: domain users, mode: "0640"}
    holds: |
      login-as ann -i /root/team
      ! login-as ann || exit 1
      login-as ldapu -i /root/team
      test "$(id -nG ann)" = 'ann adm team'
      id -nG ldapu | grep -w team
      runuser -u ldapu cat /srv/shared
  - files:
      modules/team/module.yaml:
        resources:
          - {user: ldapu, absent: yes}
          - {user: olduser, groups: [domain users]}
    exit: 1
    plan: [ldapu comes from a directory service, the group 'domain users' comes from a directory service]
