redis:
  drop: []
  persistence: snapshots
  settings:
    port: 6379
  from: 127.0.0.1
  allow: [127.0.0.1, "::1"]
  clients:
    - !LOOKUP {field: redis.from}
    - !LOOKUP {field: redis.allow, self: only}
  firewall:
    - !LOOKUP {field: firewall.unit, self: only, optional: yes}

firewall:
  open:
    redis:
      ports: !LOOKUP {field: redis.settings.port, self: only}
      from:
        - !LOOKUP {field: redis.from}
        - !LOOKUP {field: redis.allow, self: only}

restic:
  dumps:
    # The password is only in a file that redis itself can read.
    redis: >-
      password=$(sed -n 's/^requirepass "\(.*\)"$/\1/p' /etc/redis/limits.conf | sed 's/\\\(.\)/\1/g');
      [ -z "$password" ] || export REDISCLI_AUTH="$password";
      redis-cli -s "$(sed -n 's/^unixsocket //p' /etc/redis/redis.conf | tail -n 1 | tr -d "\"'")" --rdb -
