pasts: [updates-off, held-packages]
works: apt-mark showhold | grep -x database
steps:
  - role: {modules: [upgrades]}
    exit: 1
    says: [/etc/apt/apt.conf.d/99quiet]
  - before: rm /etc/apt/apt.conf.d/99quiet
    says: [/etc/apt/apt.conf.d/51reboot]
    # The timer's own job.
    holds: |
      systemctl -q is-active apt-daily-upgrade.timer
      rm -f /var/lib/apt/periodic/* /var/log/unattended-upgrades/*.log
      /usr/lib/apt/apt.systemd.daily install
      grep 'Starting unattended upgrades' /var/log/unattended-upgrades/unattended-upgrades.log
      test -e /var/lib/apt/periodic/upgrade-stamp
  - role: {modules: [upgrades], upgrades: {keep: ["linux-(image"]}}
    exit: 1
    says: ["linux-(image", unterminated subpattern]
  - role: {modules: [upgrades], upgrades: {settings: {"Origins-Pattern::": orign=nginx}}}
    exit: 1
    says: [Unknown whitelist entry]
