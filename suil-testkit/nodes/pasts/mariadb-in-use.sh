# MariaDB has a database with data. The other MariaDB pasts start from this one.
# shellcheck shell=sh
apt-get -q -y --no-install-recommends install mariadb-server
mariadb -e 'CREATE DATABASE hr; CREATE TABLE hr.staff (pay int); INSERT INTO hr.staff VALUES (7)'
