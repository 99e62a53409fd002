# Programs that were set up by hand answer on the ports 8080 and 8081.
# shellcheck shell=sh
for port in 8080 8081; do
  printf '[Socket]\nListenStream=0.0.0.0:%s\nAccept=yes\n[Install]\nWantedBy=sockets.target\n' "$port" \
    >"/etc/systemd/system/hello$port.socket"
  printf '[Service]\nExecStart=/bin/echo hello\nStandardOutput=socket\n' >"/etc/systemd/system/hello$port@.service"
  systemctl enable --now "hello$port.socket"
done
