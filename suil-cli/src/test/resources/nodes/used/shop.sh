#!/bin/sh
# The application and the clients of the past 'shop-in-use'. It runs on that host.
#
#   shop use       makes uploads, tables, views and triggers, and saves the host
#   shop restore   brings the saved host back
#   shop ask       prints 'CLIENT<tab>' for each client, and its error if it fails
#   shop work      asks again and again while /run/shop/work exists
#   shop theirs    prints the marks of the bytes that suil has not written
#   shop sabotage  makes the next start or reload of a service fail
cd / || exit
address=$(hostname -I | cut -d' ' -f1)
saved=/var/saved
psql=$(ls /usr/lib/postgresql/*/bin/psql)
folders='/etc /home /opt /srv /usr/local /var/backups /var/lib/suil'
people='key-ann password-ann sudo-ann key-lee password-lee sudo-lee key-kim password-kim sudo-kim key-max sudo-max'
databases='postgresql-shop postgresql-report postgresql-audit mariadb-shop mariadb-shop-far mariadb-report mariadb-audit'
web='nginx-store nginx-site write-uploads private-file fstab-mounts owner-orders'

as() {
  user=$1
  shift
  setpriv --reuid "$user" --regid "$(id -g "$user")" --init-groups "$@"
}
login() {
  ssh -n -F /dev/null -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=ERROR \
    -o KexAlgorithms=curve25519-sha256 -o NumberOfPasswordPrompts=1 "$@" 127.0.0.1 true
}
pg() { PGPASSWORD=$1-secret PGSSLMODE=disable "$psql" -XqAtw -h 127.0.0.1 -U "$1" orders -c "$2"; }
pg_root() { as postgres "$psql" -XqAtw orders -c "$1"; }
maria() { mariadb --no-defaults -BN -h "$2" -u "$1" "-p$1-secret" orders -e "$3"; }

client() {
  who=${1#*-}
  case $1 in
    key-*) login -l "$who" -i "/root/people/$who" -o BatchMode=yes ;;
    password-*) WHO=$who SSH_ASKPASS=/root/people/ask SSH_ASKPASS_REQUIRE=force login -l "$who" -o PubkeyAuthentication=no ;;
    sudo-*) echo "$who-secret" | as "$who" sudo -S -k -p '' true ;;
    postgresql-shop) pg shop "INSERT INTO sales VALUES ('new'); SELECT * FROM total" ;;
    postgresql-*) pg "$who" 'SELECT * FROM total' ;;
    mariadb-shop) maria shop 127.0.0.1 "INSERT INTO sales VALUES ('new'); SELECT * FROM total" ;;
    mariadb-shop-far) maria shop "$address" 'SELECT count(*) FROM sales' ;;
    mariadb-*) maria "$who" 127.0.0.1 'SELECT * FROM total' ;;
    owner-orders)
      pg_root "SELECT set_config('role', datdba::regrole::text, false) FROM pg_database WHERE datname = 'orders';
        SELECT * FROM total"
      ;;
    nginx-store) curl -fsS -m 20 http://127.0.0.1:8081/ | grep shop ;;
    nginx-site) curl -fsS -m 20 -H 'Host: site.example.com' http://127.0.0.1/ | grep site ;;
    write-uploads) as www-data touch /opt/site/uploads/new.jpg ;;
    private-file) ! as nobody grep -rs hush /etc/store >&2 ;;
    fstab-mounts)
      # A mount and its entry cannot come in one step.
      [ -e /run/shop/work ] || findmnt -rn -o TARGET | grep ^/srv/ | while read -r path; do
        grep -q "[[:space:]]${path}[[:space:]]" /etc/fstab || { echo "$path is not in fstab" >&2; exit 1; }
      done
      ;;
  esac
}
ask() {
  for name in "$@"; do
    if said=$(client "$name" 2>&1 >/dev/null); then
      printf '%s\t\n' "$name"
    else
      printf '%s\tfails: %s\n' "$name" "$(printf %s "$said" | tr '\r\n' '  ')"
    fi
  done
}
# The pause only leaves the processor to suil.
keep_asking() {
  pause=$1
  shift
  while :; do
    for each in "$@"; do
      [ -e /run/shop/work ] || return 0
      ask "$each"
      sleep "$pause"
    done
  done
}

# What must be equal, or else the server gets its saved files back.
postgresql_state() {
  cat /etc/postgresql/*/main/*.conf /etc/postgresql/*/main/conf.d/*
  pg_root "TABLE pg_authid; TABLE pg_auth_members; TABLE pg_default_acl; SELECT datname, datdba, datacl FROM pg_database;
    SELECT relname, relowner, relacl FROM pg_class WHERE relnamespace = 2200 ORDER BY 1; SELECT nspacl FROM pg_namespace"
}
mariadb_state() {
  cat /etc/mysql/mariadb.conf.d/*
  mariadb -BNe 'SELECT * FROM mysql.global_priv; SELECT * FROM mysql.db; SHOW DATABASES; SHOW TRIGGERS FROM orders'
}
copy() { rsync -aR --delete --modify-window=-1 "$@"; }
data() { if [ "$1" = mariadb ]; then echo /var/lib/mysql; else echo /var/lib/postgresql; fi; }
unit() { if [ "$1" = mariadb ]; then echo mariadb; else echo "postgresql@$(ls /etc/postgresql)-main"; fi; }

use() {
  set -e
  # shellcheck disable=SC2016
  printf '#!/bin/sh\necho "$WHO-secret"\n' >/root/people/ask
  chmod +x /root/people/ask
  for name in ann lee kim max; do
    echo "theirs-$name" | as "$name" tee "/home/$name/notes" >/dev/null
  done
  as www-data sh -c 'mkdir /opt/site/uploads/may; echo theirs-photo >/opt/site/uploads/may/photo.jpg'
  as www-data sh -c 'echo theirs-invoice >/srv/invoices/first.pdf'
  pg shop "CREATE TABLE sales (item text); CREATE TABLE trail (item text); CREATE VIEW total AS SELECT count(*) FROM sales;
    CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO trail VALUES (NEW.item); RETURN NEW; END';
    CREATE TRIGGER note AFTER INSERT ON sales FOR EACH ROW EXECUTE FUNCTION note(); INSERT INTO sales VALUES ('theirs-sale')"
  # The migration runs on a web server, which has another address.
  maria shop "$address" "CREATE TABLE sales (item text); CREATE TABLE trail (item text);
    CREATE VIEW total AS SELECT count(*) FROM sales;
    CREATE TRIGGER note AFTER INSERT ON sales FOR EACH ROW INSERT INTO trail VALUES (NEW.item);
    INSERT INTO sales VALUES ('theirs-sale')"

  once='/bin/sh -c "! rm /run/shop/sabotage 2>/dev/null"'
  for service in nginx mariadb postgresql@; do
    mkdir -p "/etc/systemd/system/$service.service.d"
    printf '%s\n' '[Unit]' 'StartLimitIntervalSec=0' '[Service]' "ExecStartPre=+$once" 'ExecReload=' "ExecReload=+$once" \
      "$(systemctl cat "$service.service" | grep ^ExecReload=)" >"/etc/systemd/system/$service.service.d/sabotage.conf"
  done
  systemctl daemon-reload

  mkdir "$saved"
  # shellcheck disable=SC2086
  copy $folders "$saved"
  for server in postgresql mariadb; do
    "${server}_state" >"$saved/$server" 2>&1 || true
    systemctl stop "$(unit $server)"
    copy "$(data $server)" "$saved"
    systemctl start "$(unit $server)"
  done
}

restore() {
  rm -f /run/shop/sabotage
  changed=
  for server in postgresql mariadb; do
    "${server}_state" 2>&1 | cmp -s - "$saved/$server" || changed="$changed $server"
  done
  set -e
  for server in $changed; do systemctl stop "$(unit "$server")"; done
  findmnt -rn -o TARGET | grep ^/srv/ | xargs -r umount
  # shellcheck disable=SC2046,SC2086
  (cd "$saved" && copy -i $(printf '.%s ' $folders) /) >/run/shop/restored
  ! grep -q etc/systemd /run/shop/restored || systemctl daemon-reload
  mount -a
  for server in $changed; do
    (cd "$saved" && copy ".$(data "$server")" /)
    systemctl start "$(unit "$server")"
  done
  if grep -q etc/nginx /run/shop/restored || ! systemctl -q is-active nginx; then systemctl restart nginx; fi
}

mkdir -p /run/shop
# shellcheck disable=SC2086
case $1 in
  use | restore) "$1" ;;
  ask) ask $people & ask $databases $web; wait ;;
  work)
    keep_asking 0.3 $people &
    keep_asking 0.2 $databases &
    keep_asking 0.03 nginx-store private-file nginx-site private-file write-uploads private-file
    wait
    ;;
  theirs)
    grep -rso 'theirs-[a-z0-9]*' /etc/sudoers.d /home /opt /srv /var/backups /var/lib/suil
    pg_root "SELECT 'postgresql:' || item FROM sales NATURAL JOIN trail WHERE item <> 'new'" 2>/dev/null
    mariadb -BNe "SELECT concat('mariadb:', item) FROM orders.sales NATURAL JOIN orders.trail WHERE item <> 'new'" 2>/dev/null
    true
    ;;
  sabotage) touch /run/shop/sabotage ;;
esac
