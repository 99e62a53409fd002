description: "What every server needs: users, SSH, a firewall, updates, the time, logs and hardening"
supports: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04]
resources: []
