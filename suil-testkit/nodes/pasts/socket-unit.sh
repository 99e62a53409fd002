# A service that is enabled only through its socket, and is disabled.
# shellcheck shell=sh
printf '%s\n' '[Service]' 'ExecStart=/bin/sleep infinity' '[Install]' 'Also=greeter.socket' \
  >/etc/systemd/system/greeter.service
printf '%s\n' '[Socket]' 'ListenStream=7007' '[Install]' 'WantedBy=sockets.target' >/etc/systemd/system/greeter.socket
systemctl daemon-reload
