pasts: [fail2ban-by-hand]
works:
  inside: for _ in $(seq 100); do ! fail2ban-client status sshd || exit 0; sleep 0.2; done; exit 1
steps:
  - role: {modules: [fail2ban], fail2ban: {jails: {sshd: {maxretry: 3}}}}
    plan: ["[DEFAULT] backend ignoreip, [pam-generic] enabled"]
    exit: 1
    says: [the jail sshd has maxretry 50]
  - before: rm /etc/fail2ban/jail.d/patient.local
    # A client with a network of its own fails to log in, until the host refuses it.
    holds: |
      fail2ban-client status pam-generic
      fail2ban-client get sshd ignoreip | grep 192.0.2.7
      fail2ban-client unban --all
      if ip netns add client; then
        ip link del outside || :
        ip link add outside type veth peer name eth0 netns client
        ip addr add 198.51.100.1/24 dev outside
        ip link set outside up
        ip -n client addr add 198.51.100.2/24 dev eth0
        ip -n client link set eth0 up
      fi
      for _ in $(seq 30); do
        ip netns exec client timeout 3 ssh -n -o BatchMode=yes -o StrictHostKeyChecking=no root@198.51.100.1 2>&1 |
          grep 'Connection refused' && exit 0
        sleep 0.3
      done
      exit 1
  # The test of the configuration does not read the times.
  - role: {modules: [fail2ban], fail2ban: {jails: {sshd: {maxretry: 3, bantime: soon}}}}
    exit: 1
    says: [name 'soon' is not defined]
