# A host that forwards packets for its containers, and gets its IPv6 route from a router.
# shellcheck shell=sh
# The network settings of a node outlast its reset, so an earlier test may have switched this on.
sysctl -q -w net.ipv4.conf.all.rp_filter=0
cat >/etc/systemd/system/engine.service <<'UNIT'
[Unit]
After=network-online.target systemd-sysctl.service
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=sysctl -w net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=1
ExecStart=ip -6 route replace 2001:db8::/64 dev lo proto ra
ExecStart=ip rule add from 192.0.2.0/24 table 7
[Install]
WantedBy=multi-user.target
UNIT
systemctl enable --now engine
