pasts: [linked-folders]
steps:
  - role:
      modules: [restic]
      restic: &restic
        repository: /var/backup
        password: only for this test
        paths: !replace [/var/site, /srv]
        keep: {tag: for good}
        settings: {tag: "no", compression: off, exclude-caches: no}
    says: [/srv/uploads]
    holds: |
      systemctl start restic-backup
      restic-backup dump --tag no latest /data/www/index.html | grep page
      systemctl list-timers restic-backup.timer | grep '^[A-Z].. 2'
  - role:
      modules: [restic]
      restic: {<<: *restic, settings: {limit-uplod: 100}}
    exit: 1
    says: ["unknown flag: --limit-uplod"]
  # systemd accepts a time that never comes.
  - role:
      modules: [restic]
      restic: {<<: *restic, schedule: "*-02-30 02:30"}
    exit: 1
    says: [elapsed]
  - role: {modules: [restic], restic: {<<: *restic, paths: !replace [/var/site, /var/wwww]}}
    exit: 1
    says: [/var/wwww, correct restic.paths]
  # A later module makes the path.
  - role: {modules: [restic, own], restic: {<<: *restic, paths: !replace [/var/site, /var/made]}}
    files:
      modules/own/module.yaml: {resources: [{directory: /var/made}]}
    holds: systemctl start restic-backup
  # A replaced host gets the path back from its snapshot.
  - before: rm -r /var/made /var/lib/suil /etc/restic/paths
    role: {modules: [restic], restic: {<<: *restic, paths: !replace [/var/site, /var/made]}}
    says: [/var/made]
    holds: restic-backup ls latest /var/made | grep -x /var/made
