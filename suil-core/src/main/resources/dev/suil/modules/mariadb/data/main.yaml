mariadb:
  users: {}
  databases: {}
  settings:
    port: 3306
    # Accounts have addresses, so a login does not have to wait for DNS.
    skip-name-resolve: on
    local-infile: off
  from: 127.0.0.1
  allow: [127.0.0.1, "::1"]
  clients:
    - !LOOKUP {field: mariadb.from}
    - !LOOKUP {field: mariadb.allow, self: only}

firewall:
  open:
    mariadb:
      ports: !LOOKUP {field: mariadb.settings.port, self: only}
      from:
        - !LOOKUP {field: mariadb.from}
        - !LOOKUP {field: mariadb.allow, self: only}

restic:
  dumps:
    mariadb: /usr/local/sbin/mariadb-dump-local --all-databases --single-transaction --routines --events --flush-privileges
