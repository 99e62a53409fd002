# After postgresql-in-use: the data of the cluster main is in /data/pg.
# shellcheck shell=sh
version=$(ls /etc/postgresql)
systemctl stop "postgresql@$version-main"
mkdir -p /data
mv "/var/lib/postgresql/$version/main" /data/pg
pg_conftool "$version" main set data_directory /data/pg
systemctl start "postgresql@$version-main"
