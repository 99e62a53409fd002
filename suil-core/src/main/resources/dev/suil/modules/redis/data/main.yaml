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
  open:
    redis:
      ports: !LOOKUP {field: redis.settings.port, self: only}
      from:
        - !LOOKUP {field: redis.from}
        - !LOOKUP {field: redis.allow, self: only}

restic:
  dumps:
    redis: /usr/local/sbin/redis-dump-local
