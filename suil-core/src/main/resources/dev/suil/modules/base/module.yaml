description: "What every server needs: users, SSH, a firewall, fail2ban, updates, the time, logs and hardening"
supports:
  systems: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04, redhat/9, redhat/10, fedora]
  optional: [fail2ban, upgrades]
resources: []
