# Since MariaDB 10.10, a collation can leave out its character set.
steps:
  - role: {modules: [own]}
    files:
      modules/own/module.yaml:
        resources:
          - package: mariadb-server
          - {mariadb_database: shop, collation: uca1400_ai_ci}
          - {mariadb_database: old, charset: utf8, collation: uca1400_as_cs}
    holds: |
      test "$(mariadb -BN shop -e 'SELECT @@collation_database')" = utf8mb4_uca1400_ai_ci
      test "$(mariadb -BN old -e 'SELECT @@collation_database')" = utf8mb3_uca1400_as_cs
  - files:
      modules/own/module.yaml:
        resources:
          - package: mariadb-server
          - {mariadb_database: shop, collation: uca1400_as_ci}
          - {mariadb_database: old, charset: utf8mb4, collation: uca1400_as_cs}
    holds: |
      test "$(mariadb -BN shop -e 'SELECT @@collation_database')" = utf8mb4_uca1400_as_ci
      test "$(mariadb -BN old -e 'SELECT @@collation_database')" = utf8mb4_uca1400_as_cs
