the example, and hosts that ask for access:
  config: &example
    users:
      shop: {password: change-me}
      report: {password: change-me-too, privileges: {shop: read}}
    databases:
      shop: {owner: shop, extensions: [pg_trgm]}
    settings: {shared_buffers: 1GB}
    clients: !replace [192.0.2.10, "2001:db8::/64", 127.0.0.1, 127.0.0.1, "::1"]

an applied host stays as it is:
  config: *example
  state: applied
  want: nothing

an owner is removed after its database:
  os: debian/13
  config:
    users: {shop: {absent: yes}}
    databases: {shop: {absent: yes}}
    clients: !replace [127.0.0.1]
  state: {outputs: {database: "silent\n"}}
  want:
    changes:
      - directory /etc/postgresql-common/createcluster.d
      - file /etc/postgresql-common/createcluster.d/checksums.conf
      - package postgresql-17
      - file /usr/local/bin/with-postgresql
      - file /usr/local/sbin/postgresql-restore
      - file /etc/postgresql/17/main/conf.d/settings.conf
      - file /etc/postgresql/17/main/pg_hba.conf
      - service postgresql@17-main.service
      - service postgresql.service
      - postgresql_database shop
      - postgresql_user shop

a misspelt field is refused:
  config:
    databases: {shop: {ownr: shop}}
    clients: !replace [127.0.0.1]
  want:
    problems: [postgresql.databases.shop]
