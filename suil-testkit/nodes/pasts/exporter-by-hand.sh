# A service that somebody wrote by hand has port 9101.
# shellcheck shell=sh
apt-get -q -y --no-install-recommends install socat
cat >/etc/systemd/system/exporter.service <<'END'
[Service]
ExecStart=/usr/bin/socat TCP-LISTEN:9101,fork,reuseaddr "SYSTEM:sed -n /^.$$/q; echo HTTP/1.0 200 OK; echo; echo by hand"
[Install]
WantedBy=multi-user.target
END
systemctl enable --now exporter
