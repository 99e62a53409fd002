packages: [logrotate]
steps:
  - role: {modules: [logs], logs: {files: {shop: {paths: [/srv/*.log]}}}}
    before: |
      touch /srv/shop.log /srv/shop.log.1 /srv/shop.log.9.gz
      mkdir -p /var/log/journal && journalctl --flush && logger first order
      for file in 1 2 3 4; do head -c 2000000 /dev/urandom | base64 | systemd-cat; journalctl --rotate; done
    hides: [old logs are deleted]
    holds: journalctl | grep 'first order'
  - role: {modules: [logs], logs: {size: 5M, files: {shop: {paths: [/srv/*.log], days: 7}}}}
    exit: 1
    says: [the journal is larger than 5M, /srv/shop.log has more than 7 rotated files]
  - before: touch -d '2 days ago' /var/log/journal/*/*@*
    role: {modules: [logs], logs: {settings: {MaxRetentionSec: 1day}, files: {shop: {paths: [/srv/*.log]}}}}
    exit: 1
    says: [entries that are older than 1day]
  - role: {modules: [logs], logs: {size: 500M, settings: {MaxRetentionSec: 1year}, files: {shop: {paths: [/srv/*.log], days: 9}}}}
    hides: [old logs are deleted]
