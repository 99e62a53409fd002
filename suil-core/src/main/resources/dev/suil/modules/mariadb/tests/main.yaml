the example, and a host that asks for access:
  config: &example
    users:
      shop: {password: change-me, privileges: {shop.*: ALL}}
    databases:
      shop: {}
    settings: {innodb_buffer_pool_size: 1G}
    clients: !replace [192.0.2.10, 198.51.100.0/24, 127.0.0.1, 127.0.0.1, "::1"]
  facts:
    accounts: [root@localhost, shop2@localhost, "@localhost", shop@localhost, shop@192.0.2.10, shop@192.0.2.11]

an applied host stays as it is:
  config: *example
  state: applied
  want: nothing

a network that MariaDB cannot use is refused:
  config:
    clients: !replace [192.0.2.0/28]
  want:
    problems: [mariadb.clients]
