# After postgresql-in-use: the cluster main has port 5433, and another one has 5432. Both have a database old.
# shellcheck shell=sh
version=$(ls /etc/postgresql)
pg_conftool "$version" main set port 5433
systemctl restart "postgresql@$version-main"
pg_createcluster "$version" other -p 5432 --start -- -A trust --no-sync
for port in 5432 5433; do
  runuser -u postgres -- psql -q -p $port -c 'CREATE DATABASE old' -c '\c old' -c 'CREATE TABLE t ()'
done
