modules: [restic]
restic:
  repository: sftp:backup@backup.example.com:/srv/backup/{node}
  password: correct horse battery staple    # encrypt it with 'suil encrypt'
  paths: [/var/www]
# On the host, 'restic-restore' shows what a restore would do.
