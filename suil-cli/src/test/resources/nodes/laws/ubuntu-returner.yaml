releases: [trixie]
pasts: [ubuntu]
steps:
  # A user comes back to the home that was locked. It has a link to a folder of root.
  - before: |
      mkdir -p /home/ann/notes /srv/data
      chmod 700 /home/ann
      ln -s /srv/data /home/ann/data
      ln -s /srv/data /home/ann/notes/data
    role:
      modules: [users]
      users: {accounts: {ann: {keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMXrQTb4zjlL4NnbE3hLaXwq1mOvBkDq8Yy8mN6nWQ0B]}}}
    holds: |
      test "$(stat -c %U:%G /srv/data)" = root:root
      test "$(find /home/ann -printf '%u:%g\n' | sort -u)" = ann:ann
      test "$(ls -A /home/ann | xargs)" = '.ssh data notes'
