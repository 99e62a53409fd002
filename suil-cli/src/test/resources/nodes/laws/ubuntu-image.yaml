releases: [bullseye, bookworm, trixie]
pasts: [ubuntu]
works:
  outside: ssh -F "$SSH_CONFIG" -l ubuntu "$NODE" sudo true
steps:
  # The stand-ins for apport and for the generator of ssh.socket do what the real ones do.
  - before: |
      test -e /run/apport-dumps
      if ! grep -q jammy /etc/os-release; then
        generator=/usr/lib/systemd/system-generators/sshd-socket-generator
        $generator /tmp && test ! -e /tmp/ssh.socket.d
        echo 'port 2222' >/etc/ssh/sshd_config.d/port.conf
        $generator /tmp && rm /etc/ssh/sshd_config.d/port.conf
        test "$(xargs </tmp/ssh.socket.d/addresses.conf)" = '[Socket] ListenStream= ListenStream=0.0.0.0:2222 ListenStream=[::]:2222'
      fi
    role: {modules: [hardening]}
    holds: test "$(sysctl -n net.ipv4.conf.all.rp_filter)" = 1
  # The host has been restarted. A group may write in /var/log.
  - before: |
      test ! -e /run/apport-dumps
      echo sold >/var/log/shop.log
    role:
      modules: [hardening, logs]
      logs: {files: {shop: {paths: [/var/log/shop.log]}}}
    holds: echo sold >/var/log/shop.log && logrotate -f /etc/logrotate.conf && grep sold /var/log/shop.log.1
