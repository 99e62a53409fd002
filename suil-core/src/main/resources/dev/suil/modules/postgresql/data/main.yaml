postgresql:
  drop: []
  users: {}
  databases: {}
  settings:
    port: 5432
  from: 127.0.0.1
  allow: [127.0.0.1, "::1"]
  clients:
    - !LOOKUP {field: postgresql.from}
    - !LOOKUP {field: postgresql.allow, self: only}
  access: []
  packages: []

firewall:
  open:
    postgresql:
      ports: !LOOKUP {field: postgresql.settings.port, self: only}
      from:
        - !LOOKUP {field: postgresql.from}
        - !LOOKUP {field: postgresql.allow, self: only}

restic:
  dumps:
    postgresql: runuser -u postgres -- /usr/local/bin/with-postgresql pg_dumpall --clean --if-exists
