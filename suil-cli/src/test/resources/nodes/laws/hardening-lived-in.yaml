pasts: [router, linked-system-folders, hand-made-sysctl, hand-made-pam, held-packages]
works:
  inside: |
    test "$(sysctl -n net.ipv4.ip_forward)" = 1
    test "$(sysctl -n net.ipv6.conf.all.forwarding)" = 1
    test "$(sysctl -n net.ipv6.conf.default.max_addresses)" = 16
    test "$(sysctl -n net.ipv4.ip_default_ttl)" = 65
  outside: ssh -F "$SSH_CONFIG" "$NODE" sudo true
steps:
  - role: {modules: [hardening]}
    exit: 1
    plan: [nis, held]
  - before: apt-mark unhold nis
    exit: 1
    plan: [purging nis, rp_filter]
    says: [/etc/pam.d/common-auth]
  - before: |
      mv /etc/pam.d/common-auth.orig /etc/pam.d/common-auth
      pam-auth-update --package
    holds: |
      test "$(stat -L -c %a /root /etc/crontab | xargs)" = '700 600'
      test "$(cat /proc/sys/net/ipv[46]/conf/*/accept_redirects | sort -u)" = 0
      test "$(sysctl -n net.ipv4.tcp_syncookies)" = 1
      useradd guest && echo 'guest:correct horse' | chpasswd
      for attempt in 1 2 3 4 5; do echo wrong | runuser -u nobody -- su guest -c true & done; wait
      echo 'correct horse' | runuser -u nobody -- su guest -c true | grep 'account is locked'
      faillock --user guest --reset; userdel guest
