# After mariadb-in-use: a file that is read last sets max_connections.
# shellcheck shell=sh
printf '%s\n' '[mariadb]' 'max-connections = 40' 'max_allowed_packet = 32M' >/etc/mysql/mariadb.conf.d/99-tuning.cnf
systemctl restart mariadb
