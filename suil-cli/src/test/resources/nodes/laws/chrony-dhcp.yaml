packages: [systemd-timesyncd]
steps:
  # systemd-networkd hands systemd-timesyncd the servers of a link, as it does with those of a DHCP lease.
  # Nothing answers at these addresses, so the clock of this machine is never set.
  - before: |
      mkdir -p /etc/systemd/system/systemd-timesyncd.service.d /etc/systemd/timesyncd.conf.d /run/systemd/network
      printf '%s\n' '[Unit]' ConditionCapability= ConditionVirtualization= '[Service]' AmbientCapabilities= \
        >/etc/systemd/system/systemd-timesyncd.service.d/container.conf
      printf '[Time]\nNTP=127.0.0.8\n' >/etc/systemd/timesyncd.conf.d/site.conf
      printf '[Match]\nName=eth0\n[Network]\nKeepConfiguration=yes\nNTP=127.0.0.9 127.0.0.8\n' >/run/systemd/network/eth0.network
      systemctl daemon-reload
      systemctl restart systemd-networkd systemd-timesyncd
      timeout 30 sh -c 'until timedatectl show-timesync | grep -q "^LinkNTPServers=127"; do sleep 0.1; done'
    role: {modules: [chrony]}
    plan: [server 127.0.0.9 iburst]
    holds: test "$(grep -E '^(server|pool)' /etc/chrony/chrony.conf | sort | xargs)" = 'server 127.0.0.8 iburst server 127.0.0.9 iburst'
