pasts: [postgresql-in-use, postgresql-old-grants]
works: test "$(runuser -u postgres -- psql -qAt -c 'SET ROLE report' -c 'SELECT pay FROM staff' hr)" = 7
steps:
  # report keeps its rights when it leaves the data.
  - files: {data/common.yaml: "deployment: {prune: no}"}
    role:
      modules: [postgresql]
      postgresql:
        users: {clerk: {privileges: {hr: none}}, report: {privileges: {hr: read}}}
    plan: [guest loses the privileges in hr that report has passed on]
    holds: |
      as() { runuser -u postgres -- psql -qAt hr -c "BEGIN; $1; SET ROLE clerk; $2; ROLLBACK"; }
      as '' 'SELECT 1'
      for statement in 'SELECT name FROM staff' 'UPDATE staff SET pay = 8' 'DELETE FROM staff' 'SELECT pay()'; do
        ! as '' "$statement" || exit 1
      done
      ! as 'CREATE TABLE later ()' 'INSERT INTO later DEFAULT VALUES' || exit 1
      ! as 'GRANT CREATE ON SCHEMA public TO boss; SET ROLE boss; CREATE TABLE later (); RESET ROLE' 'TABLE later' || exit 1
      test "$(as '' "SELECT has_table_privilege('report', 'staff', 'SELECT WITH GRANT OPTION')")" = f
  # A reload keeps the old certificate, and the next start would fail.
  - role: {modules: [postgresql], postgresql: {settings: {ssl_cert_file: /etc/ssl/gone.pem}}}
    exit: 1
    says: [could not load server certificate file]
  - before: runuser -u postgres -- psql hr -c 'CREATE TABLE notes (); GRANT SELECT ON notes TO PUBLIC'
    role: {modules: [postgresql], postgresql: {users: {clerk: {privileges: {hr: none}}}}}
    says: [clerk can still use notes]
  - role: {modules: [postgresql], postgresql: {users: {shop: {}}, databases: {shop: {owner: shpo}}}}
    plan: ["the owner 'shpo' does not exist"]
    exit: 1
  - before: |
      install -o postgres /dev/null "$(echo /var/lib/postgresql/*/main)/standby.signal"
      systemctl restart 'postgresql@*-main.service'
    role: {modules: [postgresql], postgresql: {users: {new: {}}}}
    plan: [is a standby]
    exit: 1
    holds: test "$(runuser -u postgres -- psql -Atc 'SELECT pg_is_in_recovery()')" = t
