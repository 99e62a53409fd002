restic:
  environment: {RESTIC_CACHE_DIR: /var/cache/restic}
  old_passwords: []
  ssh_key: ""
  host_key: ""
  paths: [/etc, /home, /root, /srv, /usr/local]
  exclude: [/home/*/.cache, /root/.cache]
  dumps: {}
  schedule: "02:30"
  keep: {within: 2d, daily: 7, weekly: 5, monthly: 12}
  settings:
    exclude-caches: true
