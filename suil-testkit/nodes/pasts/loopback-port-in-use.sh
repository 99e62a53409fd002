# Another program listens on port 7001 of 127.0.0.1.
# shellcheck shell=sh
printf '%s\n' '[Socket]' 'ListenStream=127.0.0.1:7001' 'Accept=yes' '[Install]' 'WantedBy=sockets.target' \
  >/etc/systemd/system/other-program.socket
printf '%s\n' '[Service]' 'ExecStart=/bin/true' >/etc/systemd/system/other-program@.service
systemctl enable --now other-program.socket
