#!/bin/sh
# Gives the old host what years of use would: homes, uploads, and three databases.
# shellcheck disable=SC2016 # for other shells
set -eu
cd /
useradd -m bob
usermod -aG ann bob
install -d -o bob -m 700 ~bob/.ssh
echo 'ssh-ed25519 AAAA bob' | tee ~bob/.ssh/authorized_keys /root/.rhosts >/dev/null
install -o bob -m 4755 /bin/true ~bob/program
install -o ann -g ann -m 4750 /bin/true /usr/local/bin/anns
chmod 751 ~ann
runuser -u ann -- sh -c 'cd; echo "alias own=true" >>.bashrc; mkdir -m 700 notes; cd notes
  for name in "a b" "q\"u\\ote" "$(printf "line\nbreak\ttab")" "$(printf "caf\351")" "é<&>" "[*]" -rf; do echo "$name" >"./$name"; done
  ln "a b" hard; ln -s /etc/shadow soft; ln -s nowhere broken; mkfifo pipe; mkdir empty; truncate -s 5M sparse'
echo root >/root/notes
runuser -u shop -- sh -c 'mkdir -m 2750 /srv/shop/uploads; head -c 3000000 /dev/urandom >/srv/shop/uploads/photo; echo old >>/srv/shop/log'
setfacl -m u:ann:rx,u:bob:rwx,d:u:ann:r /srv/shop/uploads
echo changed >/srv/seed
echo theirs >/srv/site/theirs.html
install -d -o 70000 -g 70000 /srv/volume

runuser -u postgres -- psql -qv ON_ERROR_STOP=1 <<'END'
CREATE DATABASE archive TEMPLATE template0 LOCALE 'en_US.UTF-8' IS_TEMPLATE true;
ALTER ROLE shop CONNECTION LIMIT 7;
\connect archive
SELECT pg_import_system_collations('pg_catalog');
CREATE TABLE names (name text COLLATE "en_US");
INSERT INTO names VALUES ('b'), ('A'), ('a');
\connect shop
SET ROLE shop;
CREATE TABLE orders (id serial, item text);
INSERT INTO orders (item) SELECT 'item ' || n FROM generate_series(1, 5000) n;
END
mariadb blog <<'END'
CREATE USER gone@localhost IDENTIFIED BY 'gone';
GRANT SELECT ON blog.* TO gone@localhost;
CREATE TABLE posts (id INT, title TEXT) WITH SYSTEM VERSIONING;
CREATE TABLE audit (id INT);
CREATE DEFINER = blog@'192.0.2.11' TRIGGER logged AFTER INSERT ON posts FOR EACH ROW INSERT INTO audit VALUES (NEW.id);
CREATE DEFINER = blog@'192.0.2.11' FUNCTION twice(n INT) RETURNS INT DETERMINISTIC RETURN 2 * n;
CREATE DEFINER = blog@'192.0.2.11' EVENT nightly ON SCHEDULE EVERY 1 DAY DO DELETE FROM audit WHERE id < 0;
CREATE DEFINER = gone@localhost VIEW titles AS SELECT title FROM posts;
INSERT INTO posts VALUES (1, 'draft'), (2, 'DEFINER=`blog`@`192.0.2.11`');
UPDATE posts SET title = 'first' WHERE id = 1;
END
seq 1000 | sed 's/.*/set key& &/' | redis-cli >/dev/null
