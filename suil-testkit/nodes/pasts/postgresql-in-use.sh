# PostgreSQL has a database with data. The other PostgreSQL pasts start from this one.
# shellcheck shell=sh
apt-get -q -y --no-install-recommends install postgresql
runuser -u postgres -- psql -q -c 'CREATE DATABASE hr' -c '\c hr' \
  -c "CREATE TABLE staff (name text, pay int); INSERT INTO staff VALUES ('first', 7)"
