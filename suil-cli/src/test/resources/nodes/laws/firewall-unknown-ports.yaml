releases: [bookworm, forky]
works:
  outside: ssh -F "$SSH_CONFIG" "$NODE" true
steps:
  # Neither sshd nor ss names the ports.
  - before: |
      printf 'Port 22\nPort 2200\n' >/etc/ssh/sshd_config.d/ports.conf
      systemctl reload ssh
      printf '#!/bin/sh\necho out of order >&2\nexit 1\n' | tee /usr/local/sbin/sshd >/usr/local/sbin/ss
      chmod +x /usr/local/sbin/sshd /usr/local/sbin/ss
      echo 'Defaults secure_path=/usr/local/sbin:/usr/sbin:/usr/bin:/sbin:/bin' >/etc/sudoers.d/zz-path
    role: {modules: [firewall]}
    exit: 1
    says: [nothing was changed, out of order, set firewall.open.ssh.ports]
    holds:
      outside: timeout 5 bash -c "head -n 1 </dev/tcp/$ADDRESS/2200" | grep SSH
  # The running server has the answer.
  - before: rm /usr/local/sbin/ss
  - before: rm /usr/local/sbin/sshd
    plan: [nothing to do]
