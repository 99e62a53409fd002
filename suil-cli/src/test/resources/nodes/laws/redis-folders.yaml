steps:
  - role: {modules: [redis], redis: {settings: {dir: /home/redis}}}
    exit: 1
    says: [cannot reach /home/redis]
  - before: install -d -o redis /srv/logs
    role:
      modules: [redis, restic]
      redis: {settings: &moved {dir: /srv/100% redis, logfile: /srv/logs/redis.log, unixsocket: /srv/logs/socket}}
      restic: &restic {repository: /var/backup, password: only for this test, paths: !replace [/opt]}
    hides: [leaves its keys]
    holds: |
      test -e /root/filled || { redis-cli SET color green && touch /root/filled; }
      test "$(redis-cli GET color) $(redis-cli SAVE)" = 'green OK'
  - role: {modules: [redis, restic], redis: {settings: {<<: *moved, dir: /srv/other}}, restic: *restic}
    exit: 1
    says: ["Redis leaves its keys behind: they are in /srv/100% redis/dump.rdb"]
  - role: {modules: [redis, restic], redis: {settings: {<<: *moved, dbfilename: other.rdb}}, restic: *restic}
    exit: 1
    says: [Redis leaves its keys behind]
  - role: {modules: [redis, restic], redis: {settings: {<<: *moved, port: 637}}, restic: *restic}
    exit: 1
    says: [may not listen on port 637]
  - role: {modules: [redis, restic], redis: {settings: {<<: *moved, rename-command: 'SYNC ""'}}, restic: *restic}
    exit: 1
    says: [restic.dumps.redis ends with status 1, rolled back]
  - before: systemctl stop redis-server; cp -a '/srv/100% redis' /srv/other
    role: {modules: [redis, restic], redis: {persistence: log, settings: {dir: /srv/other/, pidfile: /var/run/redis.pid}}, restic: *restic}
    holds: |
      test "$(redis-cli GET color) $(redis-cli SAVE)" = 'green OK'
      systemctl start restic-backup
      redis-cli SET color red
      restic-backup dump latest /var/backups/restic/redis >/root/dump
      head -c 50 /root/dump >/root/cut
      if redis-restore /root/cut; then exit 1; fi
      redis-restore /root/dump
      test "$(redis-cli GET color)" = green
