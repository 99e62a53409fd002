pasts: [logs-by-hand]
works: |
  echo "$$" >/srv/shop/log/orders.log
  logrotate -f /etc/logrotate.conf
  grep -x "$$" /srv/shop/log/orders.log.1
steps:
  - before: mkdir '/srv/my files' "/srv/ann's" /srv/a /srv/b '/srv/c d'
    role:
      modules: [logs]
      logs:
        size: 50M
        files: &files
          mine: {paths: [/srv/my files/*.log, "/srv/ann's/*.log", /srv/a/*.log /srv/b/*.log, '/srv/c\ d/*.log']}
    holds: |
      set -- '/srv/my files' "/srv/ann's" /srv/a /srv/b '/srv/c d'
      for folder do echo "$$" >"$folder/x.log"; done
      echo again >/srv/shop/log/orders.log
      logrotate -f /etc/logrotate.conf
      for folder do grep -x "$$" "$folder/x.log.1"; done
      journalctl -b -u systemd-journald | grep 'System Journal' | tail -n 1 | grep -E 'max 50(.0)?M'
  # logrotate would skip the older rule.
  - role:
      modules: [logs]
      logs: {size: 50M, files: {<<: *files, shop: {paths: [/srv/shop/log/orders.log]}}}
    exit: 1
    says: [duplicate log entry for /srv/shop/log/orders.log]
  - role:
      modules: [logs]
      logs: {size: 200M, files: *files}
    exit: 1
    says: [/etc/systemd/journald.conf.d/size.conf sets SystemMaxUse]
