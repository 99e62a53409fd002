pasts: [ssh-people, busy-users]
works: |
  systemctl is-active site cron
  runuser -u www-data cat /home/upload/index.html
  login-as ann
steps:
  - role:
      modules: [users]
      users:
        accounts:
          bob: {absent: yes}
          upload: {absent: yes}
          carl: {keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMXrQTb4zjlL4NnbE3hLaXwq1mOvBkDq8Yy8mN6nWQ0B]}
    plan: ["the processes of bob are killed: sleep", bot.service, upload has the same user ID as www-data]
    holds: |
      ! id bob || exit 1
      ! id upload || exit 1
      ! pgrep -u "$(stat -c %u /home/bob/.profile)" || exit 1
      test ! -e /var/spool/cron/crontabs/bob
      test ! -e /var/lib/systemd/linger/bob
      ! login-as carl
