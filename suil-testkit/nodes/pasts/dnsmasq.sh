# dnsmasq answers on port 5353, for one name.
# shellcheck shell=sh
apt-get -q -y --no-install-recommends install dnsmasq-base bind9-dnsutils
cat >/etc/systemd/system/names.service <<'END'
[Service]
Type=forking
ExecStart=/usr/sbin/dnsmasq --port=5353 --no-resolv --host-record=old.example.com,192.0.2.7
[Install]
WantedBy=multi-user.target
END
systemctl enable --now names
