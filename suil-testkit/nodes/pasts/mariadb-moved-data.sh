# After mariadb-in-use: the data is in /data/mysql, and the server logs to a file there.
# shellcheck shell=sh
systemctl stop mariadb
mkdir -p /data
mv /var/lib/mysql /data/mysql
printf '%s\n' '[mysqld]' 'datadir = /data/mysql' 'log_error = error.log' >/etc/mysql/mariadb.conf.d/60-data.cnf
systemctl start mariadb
