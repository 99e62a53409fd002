# read.sh PROGRAM COUNT: lets the program read its file, and prints each value that it has read as a line of base64.
# shellcheck shell=sh
set -e
cd /srv/values
cat >keep <<'END'
#!/bin/sh
[ $# = 2 ] && printf %s "$2" >"$1.new" && mv "$1.new" "$1"
END
chmod 755 keep
rm -rf got
mkdir got
numbers=$(seq 0 $(($2 - 1)))
# shellcheck disable=SC2016,SC2086 # scripts for another shell, and a list
case $1 in
  cron)
    cp cron /etc/cron.d/values
    # Without this file, cron assumes that the host has just started.
    rm -f /run/crond.reboot
    systemctl restart cron
    timeout 60 sh -c 'for n do until [ -e "got/$n" ]; do sleep 0.1; done; done' sh $numbers
    ;;
  systemd)
    cp systemd /run/systemd/system/values.service
    systemctl start values
    ;;
  nginx)
    echo 'events {} http { include /srv/values/nginx; }' >nginx.conf
    nginx -c /srv/values/nginx.conf >log 2>&1 || { cat log; exit 1; }
    for n in $numbers; do curl -fsS "http://127.0.0.1:8080/$n" >"got/$n"; done
    ;;
  haproxy)
    haproxy -D -f haproxy
    for n in $numbers; do curl -fsS "http://127.0.0.1:8081/$n" >"got/$n"; done
    ;;
  postgresql)
    for n in $numbers; do
      runuser -u postgres -- /usr/lib/postgresql/*/bin/postgres -D /srv/values --config-file=/srv/values/postgresql \
        -C "test.v$n" | head -c -1 >"got/$n"
    done
    ;;
  mariadb)
    for n in $numbers; do my_print_defaults --defaults-file=mariadb "v$n" | tail -c +9 | head -c -1 >"got/$n"; done
    ;;
  redis)
    for n in $numbers; do
      rm -f redis.sock
      sed -n "$((n + 1))p" redis | redis-server --port 0 --unixsocket redis.sock - >/dev/null &
      timeout 30 sh -c 'until redis-cli -s redis.sock ping; do sleep 0.02; done' >/dev/null 2>&1
      redis-cli -s redis.sock --raw config get masterauth | tail -n +2 | head -c -1 >"got/$n"
      redis-cli -s redis.sock shutdown nosave
      wait
    done
    ;;
  logrotate)
    for n in $numbers; do
      mkdir -p "logs/$n"
      echo line >"logs/$n/$(sed -n "$((n + 1))p" /root/wanted | base64 -d)~"
    done
    logrotate -f -s state logrotate
    ;;
esac
for n in $numbers; do echo "=$(base64 -w 0 "got/$n")"; done
