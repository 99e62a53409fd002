#!/bin/sh
# Prints what must be the same on the new host, as its clients see it.
set -eu
cd /
export LC_ALL=C
find /home/ann/notes /root/notes /srv/shop/uploads /srv/seed /srv/site/theirs.html /srv/volume /usr/local/bin/anns \
  \( -type f -printf '%u %g %m %n %TY %s %p\0' -o -printf '%y %u %g %m %l %p\0' \) | sort -z | tr '\0' '\n' | cat -v
find /home/ann/notes /srv/shop/uploads /srv/seed -type f -exec cat {} + | od -An -v -tu4 | tr -s ' ' '\n' | wc -l
sha256sum /srv/shop/uploads/photo
stat -c '%U %a' /home/ann
getfacl -p /srv/shop/uploads | grep -v bob
PGPASSWORD=pg psql -h 127.0.0.1 -U shop shop -tAc 'SELECT count(*), md5(string_agg(item, chr(10) ORDER BY id)) FROM orders' \
  -c "SELECT rolconnlimit FROM pg_roles WHERE rolname = 'shop'"
runuser -u postgres -- psql archive -tAc 'SELECT name FROM names ORDER BY name'
mariadb -ublog -pmaria blog -Ne 'SELECT * FROM titles ORDER BY 1; SELECT twice(count(*)) FROM audit; SELECT event_name FROM information_schema.events'
redis-cli dbsize
redis-cli get key1000
