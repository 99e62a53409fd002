modules: [postgresql, mariadb, redis, restic]
postgresql:
  users: {shop: {password: Sesame-postgresql}}
  databases: {shop: {owner: shop}}
mariadb:
  users: {blog: {password: Sesame-mariadb, privileges: {blog.*: ALL}}}
  databases: {blog: {}}
restic:
  repository: sftp:vault@ops-01.example.com:{node}
  password: Sesame-restic
